package org.parasift.io.internal.markup;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.parser.Tag;
import org.jsoup.select.NodeFilter;

/**
 * The text of a page as a reader sees it: one line for each block, in their order, an empty line between blocks; the lines
 * of preformatted text stay. Scripts, styles, forms' choices and hidden parts are left out; navigation and other furniture
 * stay, for sorting them out is what the model is there for.
 */
public final class HtmlText {
    private static final Set<String> NEVER_SHOWN = TextLines.names(
            "script style noscript noframes head select datalist svg math canvas iframe object audio video rp");

    private static final Pattern HIDES =
            Pattern.compile("(?i)(?<![\\w-])(display\\s*:\\s*none|visibility\\s*:\\s*hidden)");

    private static final Set<String> PREFORMATTED = TextLines.names("pre listing xmp plaintext textarea");
    private static final Pattern KEEPS_LINES = Pattern.compile("(?i)white-space\\s*:\\s*(pre|break-spaces)");

    private static final Pattern BLOCK = Pattern.compile("(?i)display\\s*:\\s*(block|flex|grid|table|list-item)");

    /** A tag that nobody writes in prose. */
    private static final Pattern TAG =
            Pattern.compile("(?i)</(p|div|section|article|h[1-6]|[uod]l|li|blockquote|figure|table"
                    + "|a|b|i|u|em|strong|span|font|small|su[bp]|cite|q|code|pre|center)\\s*>|<[bh]r\\s*/?>");

    private static final Pattern BLOCKS = Pattern.compile("(?i)</(p|div)\\s*>");

    private static final int HEAD = 4096;

    private HtmlText() {}

    public static String of(String html) {
        return of(html, false);
    }

    private static String of(String html, boolean looseLines) {
        Parser parser = Parser.htmlParser();
        if (isXhtml(html.substring(0, Math.min(HEAD, html.length())).stripLeading())) {
            parser.tagSet().onNewTag(tag -> tag.set(Tag.SelfClose));
        }
        Document page = Jsoup.parse(html, "", parser);
        Lines lines = new Lines(looseLines);
        page.filter(lines);
        return lines.text.text();
    }

    /**
     * The text of a value in a table or in JSON if it is HTML, else the value. In HTML without paragraphs of its own, as
     * editors of web sites store it, line ends separate them.
     */
    public static String ofValue(String value) {
        if (!hasTag(value)) {
            return value;
        }
        return of(
                BLOCKS.matcher(value).find() ? value : "<div style=\"white-space:pre-line\">" + value + "</div>", true);
    }

    /** The pattern is tried where a tag can begin only: a search would try it at every char. */
    private static boolean hasTag(String value) {
        int at = value.indexOf('<');
        if (at < 0) {
            return false;
        }
        Matcher tag = TAG.matcher(value);
        while (at >= 0 && !tag.region(at, value.length()).lookingAt()) {
            at = value.indexOf('<', at + 1);
        }
        return at >= 0;
    }

    /** Whether every element may be closed in its own tag, as in XML and unlike HTML. */
    private static boolean isXhtml(String head) {
        int root = head.indexOf("<html");
        int end = head.indexOf('>', Math.max(0, root));
        return head.startsWith("<?xml")
                || head.substring(0, Math.max(0, root)).contains("//DTD XHTML")
                || (root >= 0 && end > 0 && head.substring(root, end).contains("http://www.w3.org/1999/xhtml"));
    }

    private static final class Lines implements NodeFilter {
        final TextLines text = new TextLines();
        private int preformatted;

        /** Whether line breaks in text outside all elements end paragraphs, as in plain text with an embedded post. */
        private final boolean looseLines;

        Lines(boolean looseLines) {
            this.looseLines = looseLines;
        }

        @Override
        public FilterResult head(Node node, int depth) {
            if (node instanceof TextNode words) {
                add(words.getWholeText(), looseLines && words.parentNameIs("body"));
            } else if (node instanceof Element element) {
                if (isHidden(element)) {
                    return FilterResult.SKIP_ENTIRELY;
                }
                preformatted += keepsLines(element) ? 1 : 0;
                if (breaks(element)) {
                    text.endBlock();
                } else {
                    text.begin(element);
                    text.add(element.normalName().equals("q") ? "\u201C" : "");
                }
            }
            return FilterResult.CONTINUE;
        }

        @Override
        public FilterResult tail(Node node, int depth) {
            if (node instanceof Element element) {
                if (breaks(element)) {
                    text.endBlock();
                } else {
                    text.add(element.normalName().equals("q") ? "\u201D" : "");
                    text.end(element);
                }
                preformatted -= keepsLines(element) ? 1 : 0;
            }
            return FilterResult.CONTINUE;
        }

        private void add(String words, boolean keepLines) {
            if (preformatted == 0 && !keepLines) {
                text.add(words);
                return;
            }
            String[] lines = words.split("\\r\\n?|\\n", -1);
            for (int i = 0; i < lines.length; i++) {
                text.add(lines[i]);
                if (i < lines.length - 1) {
                    text.endLine();
                }
            }
        }
    }

    private static boolean isHidden(Element element) {
        String name = element.normalName();
        return NEVER_SHOWN.contains(name)
                || (name.equals("template") && !element.hasAttr("shadowrootmode"))
                || (name.equals("dialog") && !element.hasAttr("open"))
                // Browsers reveal collapsed sections on search, and React moves streamed content into place.
                || (element.hasAttr("hidden")
                        && !element.attr("hidden").equalsIgnoreCase("until-found")
                        && !element.id().matches("S:\\w+"))
                || element.hasAttr("popover")
                || (element.hasAttr("style")
                        && HIDES.matcher(element.attr("style")).find());
    }

    private static boolean breaks(Element element) {
        return element.isBlock()
                || element.normalName().equals("br")
                || (element.hasAttr("style")
                        && BLOCK.matcher(element.attr("style")).find());
    }

    private static boolean keepsLines(Element element) {
        return PREFORMATTED.contains(element.normalName())
                || (element.hasAttr("style")
                        && KEEPS_LINES.matcher(element.attr("style")).find());
    }
}
