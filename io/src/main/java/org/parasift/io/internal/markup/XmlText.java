package org.parasift.io.internal.markup;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.select.NodeVisitor;
import org.parasift.train.io.MalformedDataException;

/**
 * The articles of an XML file: TEI, NITF, what text extractors write, and others whose elements hold paragraphs. An element
 * is a block unless text stands beside it or it lies within a paragraph.
 */
public final class XmlText {
    /** Roots that hold no articles, and what they are. */
    private static final Map<String, String> OTHERS = Map.ofEntries(
            Map.entry("rss", "an RSS feed"),
            Map.entry("feed", "an Atom feed"),
            Map.entry("rdf", "an RDF file"),
            Map.entry("urlset", "a sitemap"),
            Map.entry("sitemapindex", "a sitemap"),
            Map.entry("mediawiki", "a dump of a wiki"),
            Map.entry("svg", "an image"),
            Map.entry("plist", "a property list"));

    /** Elements of which each is an article where several stand side by side. */
    private static final Set<String> ARTICLES =
            TextLines.names("tei article doc document story newsitem nitf item record page entry post");

    private static final Set<String> PARAGRAPHS = TextLines.names(
            "p para ab l head headline hl1 hl2 title item byline dateline caption h1 h2 h3 h4 h5 h6 li td cell"
                    + " line paragraph");

    /** Parts of a sentence, even where nothing else stands beside them. */
    private static final Set<String> PARTS = TextLines.names(
            "s w pc hi ref emph seg name persname placename orgname rs date time num foreign b i em strong a span"
                    + " u q said term person location org");

    /** A blank line between others, or a line that is longer than programs wrap, and another one. */
    private static final Pattern PLAIN_LINES =
            Pattern.compile("\\S[ \\t]*\\R[ \\t]*\\R\\s*\\S|.{121}\\R\\s*\\S|\\S[ \\t]*\\R.{121}");

    /** What tells about a text. */
    private static final Set<String> ABOUT = TextLines.names("teiheader fw meta metadata docdata pubdata comments");

    private XmlText() {}

    /** An article; its id is empty if the file has none. */
    public record Article(String id, String text) {}

    /** The articles of a file, in their order; {@link MalformedDataException} if it is of a kind that holds none. */
    public static List<Article> of(String xml) {
        Element root = Jsoup.parse(xml, "", Parser.xmlParser()).firstElementChild();
        if (root == null) {
            return List.of(new Article("", ""));
        }
        String other = OTHERS.get(name(root));
        if (other != null) {
            throw new MalformedDataException(0, other, "articles; see --from text");
        }
        List<Element> several = root.children().stream()
                .filter(child -> ARTICLES.contains(name(child)))
                .toList();
        List<Article> articles = new ArrayList<>();
        for (Element article : several.size() > 1 ? several : List.of(root)) {
            String id = article.hasAttr("xml:id") ? article.attr("xml:id") : article.attr("id");
            Lines lines = new Lines();
            content(article).traverse(lines);
            articles.add(new Article(id, lines.text.text()));
        }
        return articles;
    }

    /** A name without its prefix, in small letters. */
    private static String name(Element element) {
        return element.tagName().replaceFirst(".*:", "").toLowerCase(Locale.ROOT);
    }

    /** Where the text stands, if a part of the article is named so. */
    private static Element content(Element article) {
        for (String part : name(article).equals("tei") ? List.of("text") : List.of("body", "main", "text")) {
            for (Element child : article.children()) {
                if (name(child).equals(part) && !child.children().isEmpty()) {
                    return child;
                }
            }
        }
        return article;
    }

    private static final class Lines implements NodeVisitor {
        final TextLines text = new TextLines();

        /** Elements that are open and blocks. */
        private final Deque<Element> blocks = new ArrayDeque<>();

        /** Whether text stands beside the elements of a block; asked once, for a block may have any number of them. */
        private final Map<Element, Boolean> mixed = new HashMap<>();

        private int about;

        @Override
        public void head(Node node, int depth) {
            if (node instanceof TextNode words && about == 0) {
                add(words);
            } else if (node instanceof Element element) {
                about += ABOUT.contains(name(element)) ? 1 : 0;
                if (name(element).equals("lb") || name(element).equals("br")) {
                    text.endLine();
                } else if (isBlock(element)) {
                    blocks.push(element);
                    text.endBlock();
                } else {
                    text.begin(element);
                }
            }
        }

        /** Adds text; lines that no program has wrapped are paragraphs. */
        private void add(TextNode words) {
            String all = words.getWholeText();
            Node around = words.parent();
            if (around == null
                    || around.childNodeSize() > 1
                    || !PLAIN_LINES.matcher(all).find()) {
                text.add(all);
                return;
            }
            for (String line : all.split("\\R", -1)) {
                text.add(line);
                text.endLine();
            }
        }

        @Override
        public void tail(Node node, int depth) {
            if (node instanceof Element element) {
                about -= ABOUT.contains(name(element)) ? 1 : 0;
                if (element.equals(blocks.peek())) {
                    mixed.remove(blocks.pop());
                    text.endBlock();
                } else {
                    text.end(element);
                }
            }
        }

        private boolean isBlock(Element element) {
            String name = name(element);
            Element around = blocks.peek();
            if (around == null || PARAGRAPHS.contains(name)) {
                return true;
            }
            return !PARTS.contains(name)
                    && around.equals(element.parent())
                    && !PARAGRAPHS.contains(name(around))
                    && !mixed.computeIfAbsent(
                            around, block -> !block.textNodes().stream().allMatch(TextNode::isBlank));
        }
    }
}
