package org.parasift.io.internal.markdown;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Records an {@link Outline} while the visible elements of a page are visited in order. Not thread-safe. */
public final class OutlineBuilder {
    /** Containers that are nested more deeply are ignored. */
    private static final int MAX_DEPTH = 64;

    /** Leaves room to count on, since a list number in Markdown has at most nine digits. */
    private static final int MAX_NUMBER = 99_999_999;

    private static final Pattern NUMBER = Pattern.compile("\\s*+\\+?0*(\\d++)");
    private static final Pattern LANGUAGE = Pattern.compile("(?:^|\\s)lang(?:uage)?-([\\w+#-]{1,20})(?:\\s|$)");
    private static final Pattern NOT_BOLD = Pattern.compile("(?i)font-weight\\s*:\\s*(normal|[1-4]00)");

    private final List<Line> lines = new ArrayList<>();
    private final Deque<Context> outer = new ArrayDeque<>();
    private final List<Line.Run> runs = new ArrayList<>();
    private final StringBuilder indent = new StringBuilder();
    private Context context = new Context(List.of(), Style.PLAIN, null, null);
    private int ids;
    private int paragraph;

    /** The line breaks since the last line. */
    private int breaks;

    /** Whether the current line has anything but whitespace. */
    private boolean started;

    /** The length of the text up to the current line. */
    private int length;

    /** What applies inside an element. The numbering is null outside an ordered list, and the grid outside a table. */
    private record Context(
            List<Container> containers,
            Style style,
            @Nullable Numbering numbering,
            @Nullable TableGrid grid) {
        Context in(Container container) {
            if (containers.size() == MAX_DEPTH || isCode()) {
                return this;
            }
            List<Container> more = new ArrayList<>(containers);
            more.add(container);
            return new Context(more, style, numbering, grid);
        }

        Context with(Style other) {
            return new Context(containers, other, numbering, grid);
        }

        boolean isCode() {
            return !containers.isEmpty() && containers.getLast() instanceof Container.Code;
        }
    }

    /** Counts the items of an ordered list. */
    private static final class Numbering {
        private final int step;
        private int next;

        Numbering(Element list) {
            step = list.hasAttr("reversed") ? -1 : 1;
            next = number(list, "start", step < 0 ? list.childrenSize() : 1);
        }

        int of(Element item) {
            int own = number(item, "value", next);
            next = own + step;
            return own < 0 ? Container.Item.BULLET : own;
        }
    }

    /**
     * Enters an element.
     *
     * @param block whether it starts a new line, in which case the previous line has been ended
     * @param offset the length of the current line's source
     */
    public void open(Element element, boolean block, int offset) {
        outer.push(context);
        if (element.nameIs("br")) {
            lineBreak(false);
        } else if (block) {
            paragraph++;
            context = inBlock(element);
        }
        Style style = styleIn(element, context.style);
        if (!style.equals(context.style)) {
            context = context.with(style);
            runs.add(new Line.Run(offset, style));
        }
    }

    private Context inBlock(Element element) {
        String tag = element.normalName();
        Numbering numbering = context.numbering;
        return switch (tag) {
            case "blockquote" -> context.in(new Container.Quote(ids++));
            case "h1", "h2", "h3", "h4", "h5", "h6" -> context.in(new Container.Heading(ids++, tag.charAt(1) - '0'));
            case "pre", "listing", "xmp", "plaintext" -> context.in(new Container.Code(ids++, language(element)));
            case "ul", "ol", "menu", "dir" ->
                new Context(
                                context.containers,
                                context.style,
                                tag.equals("ol") ? new Numbering(element) : null,
                                context.grid)
                        .in(new Container.ItemList(ids++));
            case "li" ->
                context.in(
                        new Container.Item(ids++, numbering == null ? Container.Item.BULLET : numbering.of(element)));
            case "table" -> inTable(element);
            default -> context.grid == null ? context : inTablePart(element, context.grid);
        };
    }

    private static String language(Element pre) {
        Element code = pre.firstElementChild();
        Matcher name = LANGUAGE.matcher(pre.className() + " " + (code == null ? "" : code.className()));
        return name.find() ? name.group(1) : "";
    }

    private Context inTable(Element table) {
        String role = table.attr("role");
        return role.equals("presentation") || role.equals("none")
                ? new Context(context.containers, context.style, null, null)
                : new Context(context.containers, context.style, null, new TableGrid()).in(new Container.Table(ids++));
    }

    private Context inTablePart(Element element, TableGrid grid) {
        switch (element.normalName()) {
            case "thead", "tbody", "tfoot" -> grid.startSection(element.nameIs("thead"));
            case "tr" -> grid.startRow();
            case "td", "th" -> {
                return context.in(
                        grid.add(number(element, "colspan", 1), number(element, "rowspan", 1), element.nameIs("th")));
            }
            default -> {}
        }
        return context;
    }

    /** Reads the digits at the start of an attribute, as a browser does. */
    private static int number(Element element, String attribute, int otherwise) {
        if (!element.hasAttr(attribute)) {
            return otherwise;
        }
        Matcher number = NUMBER.matcher(element.attr(attribute));
        if (!number.lookingAt()) {
            return otherwise;
        }
        return number.group(1).length() > 8 ? MAX_NUMBER : Integer.parseInt(number.group(1));
    }

    private static Style styleIn(Element element, Style around) {
        return switch (element.normalName()) {
            case "a" -> {
                String href = element.attr("href");
                yield new Style(around.flags(), href.length() > Links.MAX_LENGTH ? "" : href);
            }
            // Word processors wrap pasted text in <b style="font-weight:normal">.
            case "b", "strong" -> NOT_BOLD.matcher(element.attr("style")).find() ? around : around.with(Style.BOLD);
            case "i", "em" -> around.with(Style.ITALIC);
            case "code", "kbd", "samp", "tt" -> around.with(Style.CODE);
            default -> around;
        };
    }

    /** Leaves the innermost open element; the arguments are those of {@link #open}. */
    public void close(Element element, boolean block, int offset) {
        Style inner = context.style;
        context = outer.pop();
        paragraph += block && !element.nameIs("br") ? 1 : 0;
        if (!inner.equals(context.style)) {
            runs.add(new Line.Run(offset, context.style));
        }
    }

    /** Notes text of the current line, whose indentation matters in code. */
    public void text(String words) {
        if (!started && context.isCode()) {
            int end = 0;
            while (end < words.length() && (words.charAt(end) == ' ' || words.charAt(end) == '\t')) {
                end++;
            }
            indent.append(words, 0, end);
            started = end < words.length();
        }
    }

    /** Notes a line break after the line that was just ended. Two in a row always end a paragraph. */
    public void lineBreak(boolean endsParagraph) {
        breaks++;
        paragraph += endsParagraph || breaks > 1 ? 1 : 0;
    }

    /**
     * Ends the current line, which may be empty.
     *
     * @param source the line before its whitespace was collapsed
     * @param textLength the length of the page's text, including this line and its line feed
     */
    public void endLine(String source, int textLength) {
        if (textLength > length) {
            lines.add(new Line(
                    textLength - 1,
                    context.containers,
                    paragraph,
                    breaks > 1,
                    indent.isEmpty() ? "" : indent.toString(),
                    source,
                    List.copyOf(runs)));
            length = textLength;
            breaks = 0;
        }
        indent.setLength(0);
        started = false;
        runs.clear();
        if (!context.style.equals(Style.PLAIN)) {
            runs.add(new Line.Run(0, context.style));
        }
    }

    /** Completes the outline of a page's text; {@code base} is the target of its base element, or an empty string. */
    public Outline build(String text, String base) {
        endLine("", text.length());
        return new Outline(text, lines, base);
    }
}
