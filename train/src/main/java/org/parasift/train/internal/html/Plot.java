package org.parasift.train.internal.html;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A chart with two axes, drawn as scalable SVG. Colours come from {@code plot.css}, so they follow dark mode and print
 * styles. Overlapping labels are moved apart.
 */
public final class Plot {
    private static final int TOP = 12;
    private static final int BOTTOM = 40;
    private static final int LINE = 12;

    /** The estimated width of a letter, wide enough for bold ones. */
    private static final double CHAR = 7.2;

    private final StringBuilder svg = new StringBuilder();

    /** Labels are placed last, once everything that they must avoid has been drawn. */
    private final List<Named> names = new ArrayList<>();

    /** Sample points of lines and dots, which labels must not cover. */
    private final List<double[]> drawn = new ArrayList<>();

    private final List<Box> taken = new ArrayList<>();

    private final Frame frame;
    private final Axis x;
    private final Axis y;

    /** The size of a chart and its side margins, in SVG units. */
    record Frame(int width, int height, int left, int right) {
        /** Creates a frame whose drawing area has the given height. */
        static Frame around(int width, int innerHeight, int left, int right) {
            return new Frame(width, innerHeight + TOP + BOTTOM, left, right);
        }
    }

    /** An axis with labelled ticks. */
    public record Axis(String title, double low, double high, List<Double> ticks, List<String> labels) {
        public Axis {
            ticks = List.copyOf(ticks);
            labels = List.copyOf(labels);
        }

        /** From 0 to 1, a tick at every fifth. */
        public static Axis share(String title) {
            return new Axis(
                    title, 0, 1, List.of(0.0, 0.2, 0.4, 0.6, 0.8, 1.0), List.of("0", "0.2", "0.4", "0.6", "0.8", "1"));
        }
    }

    private record Named(String style, double x, double y, String name) {}

    /** The bounds of a label. */
    private record Box(double start, double line, double width) {
        boolean holds(double[] point) {
            return point[0] > start - 2
                    && point[0] < start + width + 2
                    && point[1] > line - LINE + 2
                    && point[1] < line + 4;
        }

        boolean covers(Box other) {
            return Math.abs(other.line - line) < LINE
                    && start < other.start + other.width
                    && other.start < start + width;
        }
    }

    public Plot(String description, Axis x, Axis y) {
        this(description, "plot", new Frame(360, 270, 56, 12), x, y);
    }

    Plot(String description, String style, Frame frame, Axis x, Axis y) {
        this.frame = frame;
        this.x = x;
        this.y = y;
        element(
                "<svg class=\"%s\" viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">",
                style, frame.width, frame.height, Html.escape(description));
        axes();
    }

    private void axes() {
        int bottom = frame.height - BOTTOM;
        for (int i = 0; i < y.ticks.size(); i++) {
            double at = y(y.ticks.get(i));
            element("<path class=\"grid\" d=\"M%d %.1fH%d\"/>", frame.left, at, frame.width - frame.right);
            text(frame.left - 5, at + 4, "end", "tick", y.labels.get(i));
        }
        for (int i = 0; i < x.ticks.size(); i++) {
            double at = x(x.ticks.get(i));
            if (y.ticks.isEmpty()) {
                element("<path class=\"grid\" d=\"M%.1f %dV%d\"/>", at, TOP, bottom);
            }
            element("<path class=\"axis\" d=\"M%.1f %dv4\"/>", at, bottom);
            text(at, bottom + 16, "middle", "tick", x.labels.get(i));
        }
        element("<path class=\"axis\" d=\"M%d %dH%d\"/>", frame.left, bottom, frame.width - frame.right);
        text((frame.left + frame.width - frame.right) / 2.0, frame.height - 5, "middle", "title", x.title);
        if (y.ticks.isEmpty()) {
            return;
        }
        element("<path class=\"axis\" d=\"M%d %dV%d\"/>", frame.left, TOP, bottom);
        element(
                "<text class=\"title\" text-anchor=\"middle\" transform=\"translate(11 %d) rotate(-90)\">%s</text>",
                (TOP + bottom) / 2, Html.escape(y.title));
    }

    /** Draws a line through points. Labels avoid it. */
    public void line(String style, List<double[]> points) {
        if (!points.isEmpty()) {
            element("<path class=\"%s\" d=\"%s\"/>", style, path(points));
        }
        for (int i = 1; i < points.size(); i++) {
            drawn.addAll(between(
                    x(points.get(i - 1)[0]), y(points.get(i - 1)[1]), x(points.get(i)[0]), y(points.get(i)[1])));
        }
    }

    /** Draws a filled polygon. */
    public void area(String style, List<double[]> points) {
        if (!points.isEmpty()) {
            element("<path class=\"%s\" d=\"%sZ\"/>", style, path(points));
        }
    }

    /** Draws a rectangle between two values on each axis. */
    public void bar(String style, double fromX, double toX, double fromY, double toY) {
        element(
                "<rect class=\"%s\" x=\"%.2f\" y=\"%.2f\" width=\"%.2f\" height=\"%.2f\"/>",
                style, x(fromX), y(toY), x(toX) - x(fromX), y(fromY) - y(toY));
    }

    /** Draws a vertical error bar. */
    public void whisker(String style, double atX, double low, double high) {
        element(
                "<path class=\"%s\" d=\"M%.1f %.1fV%.1fm-3 0h6M%.1f %.1fh6\"/>",
                style, x(atX), y(low), y(high), x(atX) - 3, y(low));
    }

    /** Draws a horizontal error bar. */
    void range(String style, double low, double high, double atY) {
        element(
                "<path class=\"%s\" d=\"M%.1f %.1fH%.1fm0 -3v6M%.1f %.1fv6\"/>",
                style, x(low), y(atY), x(high), x(low), y(atY) - 3);
    }

    public void dot(String style, double atX, double atY, double radius) {
        element("<circle class=\"%s\" cx=\"%.1f\" cy=\"%.1f\" r=\"%.1f\"/>", style, x(atX), y(atY), radius);
    }

    /** Returns closely spaced points on a straight line. */
    private static List<double[]> between(double fromX, double fromY, double toX, double toY) {
        int steps = 1 + (int) (Math.hypot(toX - fromX, toY - fromY) / 2);
        List<double[]> points = new ArrayList<>();
        for (int step = 0; step <= steps; step++) {
            double part = (double) step / steps;
            points.add(new double[] {fromX + part * (toX - fromX), fromY + part * (toY - fromY)});
        }
        return points;
    }

    /** Draws a labelled dot. A label that has to move away from its dot gets a leader line. */
    public void named(String style, double atX, double atY, String name) {
        names.add(new Named(style, x(atX), y(atY), name));
        for (int side = -4; side <= 4; side += 4) {
            drawn.add(new double[] {x(atX) + side, y(atY)});
            drawn.add(new double[] {x(atX), y(atY) + side});
        }
    }

    /** Places a label next to its dot, or at the nearest free position. */
    private void place(Named dot) {
        double width = CHAR * dot.name.length();
        double level = Math.max(TOP + LINE, Math.min(frame.height - BOTTOM - 5, dot.y + 4));
        double right = dot.x + 9;
        double left = dot.x - 9 - width;
        List<Box> free = new ArrayList<>();
        for (int far = 0; far < 40; far++) {
            for (int aside = 0; aside <= far; aside++) {
                double down = (far - aside) * LINE / 2.0;
                double away = aside * (double) LINE;
                Stream.of(
                                new Box(right + away, level + down, width),
                                new Box(left - away, level + down, width),
                                new Box(right + away, level - down, width),
                                new Box(left - away, level - down, width))
                        .filter(this::isFree)
                        .forEach(free::add);
            }
        }
        Box box = free.stream()
                .filter(tried -> lead(dot, tried).stream()
                        .noneMatch(point -> taken.stream().anyMatch(name -> name.holds(point))))
                .findFirst()
                .or(() -> free.stream().findFirst())
                .orElse(new Box(right + width > frame.width - frame.right ? left : right, level, width));
        taken.add(box);
        List<double[]> lead = lead(dot, box);
        if (!lead.isEmpty()) {
            double[] end = lead.getLast();
            element("<path class=\"lead-line\" d=\"M%.1f %.1fL%.1f %.1f\"/>", dot.x, dot.y, end[0], end[1]);
            drawn.addAll(lead);
        }
        boolean before = box.start < dot.x;
        text(before ? box.start + width : box.start, box.line, before ? "end" : "start", "name " + dot.style, dot.name);
    }

    /** Returns the leader line from a dot to its label, which is empty if they are adjacent. */
    private static List<double[]> lead(Named dot, Box name) {
        double end = name.start < dot.x ? name.start + name.width + 1 : name.start - 1;
        boolean beside = Math.abs(end - dot.x) < LINE && Math.abs(name.line - 4 - dot.y) <= LINE / 2.0 + 1;
        return beside ? List.of() : between(dot.x, dot.y, end, name.line - 4);
    }

    private boolean isFree(Box name) {
        return name.start >= frame.left
                && name.start + name.width <= frame.width - frame.right
                && name.line >= TOP + LINE
                && name.line <= frame.height - BOTTOM - 5
                && taken.stream().noneMatch(name::covers)
                && drawn.stream().noneMatch(name::holds);
    }

    public String svg() {
        // Start with the lowest dot, because most curves leave room below.
        names.stream().sorted(Comparator.comparingDouble(dot -> -dot.y)).forEach(this::place);
        names.forEach(
                dot -> element("<circle class=\"%s\" cx=\"%.1f\" cy=\"%.1f\" r=\"4.5\"/>", dot.style, dot.x, dot.y));
        names.clear();
        return svg + "</svg>";
    }

    private String path(List<double[]> points) {
        StringBuilder path = new StringBuilder();
        String last = "";
        for (double[] point : points) {
            String here = String.format(Locale.ROOT, "%.1f %.1f", x(point[0]), y(point[1]));
            if (!here.equals(last)) {
                path.append(path.length() == 0 ? 'M' : 'L').append(here);
                last = here;
            }
        }
        return path.toString();
    }

    /** Draws text at a position in SVG units. */
    void text(double atX, double atY, String anchor, String style, String text) {
        element(
                "<text class=\"%s\" x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>",
                style, atX, atY, anchor, Html.escape(text));
    }

    private void element(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }

    double x(double value) {
        return frame.left + (value - x.low) / (x.high - x.low) * (frame.width - frame.left - frame.right);
    }

    double y(double value) {
        double share = (value - y.low) / (y.high - y.low);
        return frame.height - BOTTOM - Math.clamp(share, 0, 1) * (frame.height - TOP - BOTTOM);
    }
}
