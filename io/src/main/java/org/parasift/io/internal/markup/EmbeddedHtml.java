package org.parasift.io.internal.markup;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.parser.Tag;

/** Handles HTML that is not a single page: markup inside plain text, and concatenated pages or fragments. */
public final class EmbeddedHtml {
    private static final Pattern BLOCK = Pattern.compile(
            "(?i)<(/?)(p|div|section|article|h[1-6]|[uo]l|li|blockquote|figure|table|br)(?:\\s[^<>]*+|/)?>");
    private static final Pattern BRACKET =
            Pattern.compile("<(?:!--(?=[^<>]*+(?<=--)>)|/?([a-zA-Z][a-zA-Z0-9]*+)(?:\\s[^<>]*+|/)?>)?");
    private static final Pattern NEXT_PAGE = Pattern.compile("(?i)</html>\\s*+(?=<!doctype\\s+html|<html(?U:\\b))");
    private static final Pattern ARTICLE = Pattern.compile("(?i)\\s*+<article[\\s>]");

    private EmbeddedHtml() {}

    /**
     * Converts a plain text that contains a complete block element or a {@code <br>}; returns any other text unchanged.
     * Angle brackets that are not HTML tags, as in {@code <Laughs>}, are kept.
     */
    public static String inText(String text) {
        if (text.indexOf('<') < 0 || !hasBlock(text)) {
            return text;
        }
        String escaped = BRACKET.matcher(text).replaceAll(bracket -> {
            String tag = bracket.group(1);
            boolean html = tag == null ? bracket.group().length() > 1 : Tag.isKnownTag(tag.toLowerCase(Locale.ROOT));
            return Matcher.quoteReplacement(
                    html ? bracket.group() : "&lt;" + bracket.group().substring(1));
        });
        String converted = HtmlText.ofValue(escaped);
        return converted.equals(escaped) ? text : converted;
    }

    private static boolean hasBlock(String text) {
        Set<String> opened = new HashSet<>();
        for (Matcher tag = BLOCK.matcher(text); tag.find(); ) {
            String name = tag.group(2).toLowerCase(Locale.ROOT);
            boolean closing = !tag.group(1).isEmpty();
            // A br between spaces is being talked about.
            boolean mentioned =
                    tag.start() > 0 && text.charAt(tag.start() - 1) == ' ' && text.startsWith(" ", tag.end());
            if (name.equals("br") ? !mentioned : closing && opened.contains(name)) {
                return true;
            }
            if (!closing && !mentioned) {
                opened.add(name);
            }
        }
        return false;
    }

    /** Splits concatenated pages, or a sequence of {@code <article>} elements. Any other HTML is a single piece. */
    public static List<String> roots(String html) {
        if (ARTICLE.matcher(html).lookingAt()) {
            List<String> pieces = new ArrayList<>();
            StringBuilder piece = new StringBuilder();
            Document page = Jsoup.parse(html);
            page.outputSettings().prettyPrint(false);
            for (Node node : page.body().childNodes()) {
                if (node instanceof Element element && element.nameIs("article") && !piece.isEmpty()) {
                    pieces.add(piece.toString());
                    piece.setLength(0);
                }
                piece.append(node.outerHtml());
            }
            pieces.add(piece.toString());
            return pieces.size() > 1 ? pieces : List.of(html);
        }
        List<String> pages = new ArrayList<>();
        int start = 0;
        Matcher end = NEXT_PAGE.matcher(html);
        // The pattern is tried only at end tags; a search would try it at every character.
        for (int at = html.indexOf("</"); at >= 0; at = html.indexOf("</", at + 1)) {
            if (html.regionMatches(true, at, "</html", 0, 6)
                    && end.region(at, html.length()).lookingAt()) {
                pages.add(html.substring(start, end.end()));
                start = end.end();
            }
        }
        pages.add(html.substring(start));
        return pages;
    }
}
