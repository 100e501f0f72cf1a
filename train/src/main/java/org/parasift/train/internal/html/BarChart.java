package org.parasift.train.internal.html;

import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A horizontal bar chart with error bars. The axis always includes zero, so bar lengths are proportional to their values.
 *
 * @param axis the metric and its unit, such as {@code Throughput (MB/s)}
 * @param bars from top to bottom; consecutive bars of the same group share a heading
 */
public record BarChart(String axis, List<Bar> bars) {
    private static final int WIDE = 760;
    private static final int NARROW = 360;
    private static final int HEADING = 26;

    /** The estimated width of a character in SVG units. */
    private static final double CHAR = 6.9;

    /**
     * One bar. It has no error bar if {@code low} equals {@code high}.
     *
     * @param group the heading above the bar, or empty
     * @param text the formatted value
     * @param highlighted whether the bar is drawn in colour
     */
    public record Bar(
            String group, String label, double value, double low, double high, String text, boolean highlighted) {
        public Bar {
            if (!Double.isFinite(value + low + high)) {
                throw new IllegalArgumentException(
                        label + ": " + value + " from " + low + " to " + high + " (expected finite numbers)");
            }
        }
    }

    public BarChart {
        bars = List.copyOf(bars);
    }

    /** Returns both layouts for an {@link Html#page}, which shows the one that fits the screen. */
    public String html() {
        return draw(true) + "\n" + draw(false) + "\n";
    }

    /** Returns a self-contained SVG file. */
    public String svgFile() {
        String svg = draw(true);
        int body = svg.indexOf('\n');
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" + WIDE + "\"" + svg.substring("<svg".length(), body)
                + "\n<style>\n" + Html.resource("plot.css") + "svg { background: var(--paper); }\n</style>"
                + svg.substring(body) + "\n";
    }

    private String draw(boolean wide) {
        int width = wide ? WIDE : NARROW;
        int row = wide ? 24 : 34;
        int longest = bars.stream().mapToInt(bar -> bar.label.length()).max().orElse(0);
        int digits = bars.stream().mapToInt(bar -> bar.text.length()).max().orElse(0);
        Plot.Axis scale = scale();
        int firstTick = (int) (5 + CHAR * scale.labels().getFirst().length() / 2);
        int left = Math.max(firstTick, wide ? (int) Math.min(width / 2.0, 24 + CHAR * longest) : 0);
        int height = Math.max(1, bars.size()) * row;
        for (int i = 0; i < bars.size(); i++) {
            height += startsGroup(i) ? HEADING : 0;
        }
        Plot plot = new Plot(
                "Bar chart: " + axis,
                wide ? "plot rows wide" : "plot rows narrow",
                Plot.Frame.around(width, height, left, (int) (14 + CHAR * digits)),
                scale,
                new Plot.Axis("", 0, height, List.of(), List.of()));
        double top = height;
        for (int i = 0; i < bars.size(); i++) {
            Bar bar = bars.get(i);
            if (startsGroup(i)) {
                plot.text(wide ? 8 : left, plot.y(top) + 18, "start", "group", shorten(bar.group, width));
                top -= HEADING;
            }
            top -= row;
            double middle = top + (wide ? 12 : 10);
            double half = wide ? 8 : 6;
            String weight = bar.highlighted ? "label strong" : "label";
            String style = bar.highlighted ? "ours" : "other";
            plot.bar(style, Math.min(0, bar.value), Math.max(0, bar.value), middle - half, middle + half);
            if (bar.low < bar.high) {
                plot.range("range", bar.low, bar.high, middle);
            }
            double line = plot.y(middle) + 4;
            plot.text(plot.x(Math.max(0, Math.max(bar.value, bar.high))) + 6, line, "start", weight, bar.text);
            if (wide) {
                plot.text(left - 8, line, "end", weight, shorten(bar.label, left));
            } else {
                plot.text(left, line - 15, "start", weight, shorten(bar.label, width));
            }
        }
        return plot.svg();
    }

    private boolean startsGroup(int i) {
        String group = bars.get(i).group;
        return !group.isEmpty() && (i == 0 || !group.equals(bars.get(i - 1).group));
    }

    private static String shorten(String label, int width) {
        int chars = (int) (width / CHAR);
        return label.length() <= chars ? label : label.substring(0, chars - 1) + "…";
    }

    /** Covers zero and every error bar with about five steps of 1, 2 or 5 times a power of ten. */
    private Plot.Axis scale() {
        double low = 0;
        double high = 0;
        for (Bar bar : bars) {
            low = Math.min(low, Math.min(bar.low, bar.value));
            high = Math.max(high, Math.max(bar.high, bar.value));
        }
        high = high == low ? 1 : high;
        double least = (high - low) / 6;
        double unit = BigDecimal.ONE
                .scaleByPowerOfTen((int) Math.floor(StrictMath.log10(least)))
                .doubleValue();
        double step = unit * (least <= unit ? 1 : least <= 2 * unit ? 2 : least <= 5 * unit ? 5 : 10);
        DecimalFormat format = new DecimalFormat("#,##0.######", DecimalFormatSymbols.getInstance(Locale.ROOT));
        List<Double> ticks = new ArrayList<>();
        for (long i = (long) Math.floor(low / step); i <= Math.ceil(high / step - 1e-9); i++) {
            ticks.add(i * step);
        }
        List<String> labels = ticks.stream().map(format::format).toList();
        return new Plot.Axis(axis, ticks.getFirst(), ticks.getLast(), ticks, labels);
    }
}
