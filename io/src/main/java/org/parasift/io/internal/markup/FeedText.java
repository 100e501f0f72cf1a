package org.parasift.io.internal.markup;

import static org.parasift.io.internal.markup.XmlRecords.name;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.nodes.CDataNode;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.parser.Tag;

/**
 * Selects and decodes the text of an RSS item or Atom entry. Atom declares text, HTML or XHTML in {@code type} (RFC 4287,
 * section 3.1), and RSS text is HTML. Many Atom feeds omit {@code type} for HTML, so it is then recognized by its tags.
 */
final class FeedText {
    /** The elements that may hold the story, fullest first. */
    private static final List<String> BODIES =
            List.of("encoded", "full-text", "content", "body", "text", "description", "summary");

    private static final Pattern START_TAG = Pattern.compile("<([a-zA-Z]\\w*+)([:-](?!/)|[^<>=]*+=|(?=@))?");
    private static final Pattern END_TAG = Pattern.compile("</(\\w++)>");

    /** Text that must not be read as markup again. */
    static final class Decoded extends TextNode {
        /** The markup that the text was extracted from, or an empty string. */
        final String html;

        Decoded(String text) {
            this(text, "");
        }

        Decoded(String text, String html) {
            super(text);
            this.html = html;
        }
    }

    private FeedText() {}

    /** Returns the title and the fullest form of the story, and replaces their content with its decoded text. */
    static List<Element> content(Element item) {
        List<Element> own = item.children().stream()
                .filter(child -> child.hasText() && !child.normalName().matches("(media|itunes):.*"))
                .toList();
        Map<Element, TextNode> bodies = new LinkedHashMap<>();
        BODIES.forEach(part -> own.stream()
                .filter(child -> name(child).equals(part))
                .forEach(child -> bodies.put(child, decode(child, item))));
        int longest = bodies.values().stream().mapToInt(FeedText::length).max().orElse(0);
        List<Element> parts = new ArrayList<>();
        own.stream()
                .filter(child -> name(child).equals("title"))
                .forEach(title -> parts.add(replace(title, decode(title, item))));
        // The content may be only a picture and its caption, with the story in the summary.
        bodies.entrySet().stream()
                .filter(body -> 2 * length(body.getValue()) >= longest)
                .findFirst()
                .ifPresent(body -> parts.add(replace(body.getKey(), body.getValue())));
        return parts;
    }

    private static int length(TextNode text) {
        return text.text().strip().length();
    }

    private static Element replace(Element element, TextNode text) {
        return text instanceof Decoded ? element.empty().appendChild(text) : element;
    }

    /** Returns a {@link Decoded} text, unless the element holds XML of another vocabulary. */
    private static TextNode decode(Element element, Element item) {
        String type = element.attr("type").toLowerCase(Locale.ROOT);
        String text = element.wholeText();
        if (element.childrenSize() > 0) {
            boolean xhtml = type.contains("xhtml")
                    || (!END_TAG.matcher(element.ownText()).find()
                            && element.stream().skip(1).allMatch(child -> Tag.isKnownTag(name(child))));
            if (!xhtml) {
                return new TextNode(text);
            }
            String page = asPage(element);
            return new Decoded(HtmlText.of(page), page);
        }
        if (type.matches("(image|audio|video)/.*|application/(?!.*ml).*")) {
            return new Decoded(""); // Base64
        }
        if (type.equals("text") || type.startsWith("text/plain")) {
            return new Decoded(text);
        }
        String html = escapeProse(text);
        if (START_TAG.matcher(html).find() || html.contains("<!--")) {
            return new Decoded(HtmlText.ofFragment(html), html);
        }
        boolean plain = type.isEmpty() && name(item).equals("entry");
        return new Decoded(plain ? text : Parser.unescapeEntities(text, true));
    }

    /** Escapes angle brackets that start no tag, as in {@code <name withheld>}. */
    private static String escapeProse(String html) {
        Set<String> closed =
                END_TAG.matcher(html).results().map(tag -> tag.group(1)).collect(Collectors.toSet());
        return START_TAG.matcher(html).replaceAll(tag -> {
            boolean markup = tag.group(2) == null
                    ? closed.contains(tag.group(1))
                            || Tag.isKnownTag(tag.group(1).toLowerCase(Locale.ROOT))
                    : !tag.group(2).isEmpty();
            return markup ? "$0" : "&lt;$1";
        });
    }

    /** Serializes inline XHTML without its namespace prefixes. */
    private static String asPage(Element element) {
        Element copy = element.clone();
        copy.getAllElements().forEach(child -> child.tagName(name(child)));
        copy.nodeStream(CDataNode.class).toList().forEach(data -> data.replaceWith(new TextNode(data.text())));
        Document page = new Document("");
        page.outputSettings().prettyPrint(false).syntax(Document.OutputSettings.Syntax.xml);
        return "<?xml version='1.0'?>" + page.appendChildren(copy.childNodes()).html();
    }
}
