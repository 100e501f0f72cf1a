package org.parasift.builder.examples;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.NodeFilter;
import org.jspecify.annotations.Nullable;
import org.parasift.text.ParagraphSplitter;

/** Renders a web page as lines of text for training, imitating the converters whose output users pass to Parasift. */
public final class PageBlocks implements NodeFilter {
    private static final Set<String> HIDDEN =
            Set.of("head", "script", "style", "noscript", "template", "svg", "select", "textarea", "iframe");
    private static final List<String> COMMENTS = List.of("comment", "disqus");
    private static final List<String> NOTICES =
            List.of("footer author bio about newsletter subscri donat support paywall signup cookie consent disclaimer"
                    .split(" ", -1));
    private static final Pattern SPACES = Pattern.compile("[\\h\\v\\p{Cc}]+");
    private static final int LONGEST_ADDRESS = 120;

    /** The converter to imitate. */
    public enum Style {
        /** One line per block element and per table cell. */
        BLOCKS,
        /** One line per block element; the cells of a table row are separated by tabs. */
        ROWS,
        MARKDOWN,
        /** A line break around every link, as from Beautiful Soup's {@code get_text("\n")}. */
        BROKEN_AT_LINKS
    }

    /**
     * A block element.
     *
     * @param text the visible text; empty for an image
     * @param lines the rendered lines, at least one
     * @param tag the name of the block element
     * @param isLink whether all of the text is in links
     * @param isComment whether the markup places the block in a comment section
     * @param isNotice whether the markup places it in a footer, an author box, an appeal or a legal notice
     */
    public record Block(
            String text, List<String> lines, String tag, boolean isLink, boolean isComment, boolean isNotice) {}

    private final Style style;
    private final List<Block> blocks = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private final List<StringBuilder> pieces = new ArrayList<>(List.of(new StringBuilder()));

    /** The elements that contain the headline. Their names describe the whole page, so they are ignored. */
    private final Set<Element> wrappers = new HashSet<>();

    private @Nullable Element comments;
    private @Nullable Element notice;
    private Element element;
    private String link = "";
    private boolean linkOpen;
    private boolean outsideLinks;

    private PageBlocks(Style style, Element body) {
        this.style = style;
        this.element = body;
        wrappers.add(body);
        wrappers.addAll(body.select("h1").parents());
    }

    /** Splits a page into blocks, rendered in a style. */
    public static List<Block> of(String html, Style style) {
        Element body = Jsoup.parse(html).body();
        PageBlocks page = new PageBlocks(style, body);
        body.filter(page);
        page.endBlock();
        return page.blocks;
    }

    /** Returns all text of a page on one line, as scrapers get it from jsoup. */
    public static String onOneLine(String html) {
        return Jsoup.parse(html).text();
    }

    @Override
    public FilterResult head(Node node, int depth) {
        if (node instanceof TextNode words) {
            append(words);
        } else if (node instanceof Element e) {
            if (HIDDEN.contains(e.normalName()) || e.hasAttr("hidden")) {
                return FilterResult.SKIP_ENTIRELY;
            } else if (isCellInRow(e)) {
                text.append(' ');
                pieces.add(new StringBuilder());
            } else if (endsLine(e)) {
                endBlock();
            } else if (e.nameIs("a") && e.hasAttr("href")) {
                String address = e.attr("href");
                link = "/" + address.substring(0, Math.min(address.length(), LONGEST_ADDRESS));
            } else if (e.nameIs("img") && style == Style.MARKDOWN && text.isEmpty() && e.hasAttr("alt")) {
                last().append("![").append(e.attr("alt")).append("](/image.jpg) ");
            }
            if (e.isBlock() && !wrappers.contains(e)) {
                String name = (e.normalName() + " " + e.id() + " " + e.className()).toLowerCase(Locale.ROOT);
                comments = comments == null && COMMENTS.stream().anyMatch(name.replace("commentary", "")::contains)
                        ? e
                        : comments;
                notice = notice == null && NOTICES.stream().anyMatch(name::contains) ? e : notice;
            }
        }
        return FilterResult.CONTINUE;
    }

    @Override
    public FilterResult tail(Node node, int depth) {
        if (node instanceof Element e && e.nameIs("a")) {
            closeLink();
            link = "";
        } else if (node instanceof Element e && endsLine(e) && !isCellInRow(e)) {
            endBlock();
        }
        comments = node.equals(comments) ? null : comments;
        notice = node.equals(notice) ? null : notice;
        return FilterResult.CONTINUE;
    }

    private static boolean endsLine(Element e) {
        return e.isBlock() || e.nameIs("br") || e.nameIs("button");
    }

    private boolean isCellInRow(Element e) {
        return (style == Style.ROWS || style == Style.MARKDOWN) && (e.nameIs("td") || e.nameIs("th"));
    }

    private void append(TextNode words) {
        if (!words.isBlank()) {
            if (!link.isEmpty() && !linkOpen) {
                linkOpen = true;
                mark("[");
            }
            outsideLinks |= link.isEmpty() && words.text().chars().anyMatch(Character::isLetter);
            for (Node up = words.parentNode(); up instanceof Element e; up = e.parentNode()) {
                element = e;
                if (e.isBlock()) {
                    break;
                }
            }
        }
        text.append(words.getWholeText());
        last().append(words.getWholeText());
    }

    private void closeLink() {
        if (linkOpen) {
            linkOpen = false;
            mark("](" + link.replaceAll("[()\\s]", "") + ")");
        }
    }

    private void mark(String markdown) {
        if (style == Style.MARKDOWN) {
            last().append(markdown);
        } else if (style == Style.BROKEN_AT_LINKS) {
            pieces.add(new StringBuilder());
        }
    }

    private StringBuilder last() {
        return pieces.getLast();
    }

    private void endBlock() {
        closeLink();
        List<String> lines = pieces.stream()
                .map(PageBlocks::tidy)
                .filter(piece -> !piece.isEmpty())
                .toList();
        if (!lines.isEmpty()) {
            blocks.add(new Block(
                    tidy(text), render(lines), element.normalName(), !outsideLinks, comments != null, notice != null));
        }
        text.setLength(0);
        pieces.clear();
        pieces.add(new StringBuilder());
        outsideLinks = false;
    }

    private List<String> render(List<String> lines) {
        if (style != Style.MARKDOWN) {
            return style == Style.ROWS ? List.of(String.join("\t", lines)) : lines;
        } else if (lines.size() > 1) {
            return List.of("| " + String.join(" | ", lines) + " |");
        }
        String tag = text.isEmpty() ? "" : element.normalName();
        String heading = tag.matches("h[1-6]") ? "#".repeat(tag.charAt(1) - '0') + " " : "";
        return List.of((tag.equals("li") ? "* " : heading) + lines.getFirst());
    }

    private static String tidy(CharSequence text) {
        String trimmed = ParagraphSplitter.trim(text.toString());
        return trimmed.isEmpty()
                ? ""
                : ParagraphSplitter.trim(SPACES.matcher(trimmed).replaceAll(" "));
    }
}
