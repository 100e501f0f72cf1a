package org.parasift.io.internal.markup;

import static org.parasift.io.internal.markup.XmlRecords.name;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.CDataNode;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.select.NodeFilter;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Extracts the articles of an XML file, such as TEI, NITF or the output of text extractors. An element is a block unless it is
 * adjacent to text or inside a paragraph.
 */
public final class XmlText {
    /** Root elements that contain no articles, with a description of each. */
    private static final Map<String, String> OTHERS = Map.ofEntries(
            Map.entry("urlset", "a sitemap"),
            Map.entry("sitemapindex", "a sitemap"),
            Map.entry("mediawiki", "a wiki dump"),
            Map.entry("svg", "an image"),
            Map.entry("plist", "a property list"));

    private static final Set<String> FEEDS = TextLines.names("rss feed rdf");

    /** Siblings of the body that belong to the story. */
    private static final Set<String> LEADS =
            TextLines.names("title headline subtitle subheadline standfirst lead leadparagraph summary abstract p");

    private static final Set<String> PARAGRAPHS = TextLines.names(
            "p para ab l head headline hl1 hl2 title item byline dateline caption h1 h2 h3 h4 h5 h6 li td cell"
                    + " line paragraph");

    /** Elements that are inline even without adjacent text. */
    private static final Set<String> PARTS = TextLines.names(
            "s w pc hi ref emph seg name persname placename orgname rs date time num foreign b i em strong a span"
                    + " u q said term person location org");

    /** Matches a blank line between other lines, or a line too long to have been wrapped followed by another. */
    private static final Pattern PLAIN_LINES =
            Pattern.compile("\\S[ \\t]*\\n[ \\t]*\\n\\s*\\S|.{121}\\n\\s*\\S|\\S[ \\t]*\\n.{121}");

    private static final Pattern SENTENCE_BREAK = Pattern.compile("[.!?。\"”][ \\t]*+\\n\\S");
    private static final Pattern CONTINUATION = Pattern.compile("\\n[ \\t\\p{Ll}]");

    /** Metadata elements. */
    private static final Set<String> ABOUT = TextLines.names("teiheader fw meta metadata docdata pubdata comments");

    /** Deleted text and ruby readings. */
    private static final Set<String> UNREAD = TextLines.names("del strike rt rp");

    private static final Pattern LINE_END = Pattern.compile("\\R");

    private XmlText() {}

    /** An article with its id, which may be empty, its other columns, and the HTML that its text was extracted from. */
    public record Article(String id, String text, Map<String, String> fields, List<String> html) {}

    /**
     * Returns the articles of one or more concatenated documents, and tells {@code notices} if the file is cut off. Throws if
     * they are of a kind that holds none.
     */
    public static List<Article> of(String xml, Consumer<String> notices) {
        List<Article> articles = new ArrayList<>();
        List<Element> roots = Jsoup.parse(xml, "", Parser.xmlParser()).children();
        if (!roots.isEmpty() && isUnclosed(roots.getLast(), xml)) {
            notices.accept("the file is cut off at line " + xml.lines().count() + " (expected </"
                    + roots.getLast().tagName() + ">), so its last article may be incomplete");
        }
        for (Element root : roots) {
            // MySQL and Solr name their columns in an attribute.
            for (Element field : root.select(
                    ":is(row, doc, record, item) > :is(field, column, str, arr, int, long, date)[name~=\\S]")) {
                field.tagName(field.attr("name").strip()).removeAttr("name");
            }
            String other = OTHERS.get(name(root));
            if (other != null) {
                throw new MalformedDataException(
                        0,
                        Problem.of(other, "articles")
                                .withRemedy(Phrase.of("see ").plus(Phrase.of(Setting.INPUT_FORMAT, "text"))));
            }
            List<Element> items = FEEDS.contains(name(root))
                    ? root.select("> channel > item, > item, > entry, > *|entry")
                    : name(root).equals("entry") && root.attr("xmlns").endsWith("/Atom") ? List.of(root) : List.of();
            if (items.isEmpty()) {
                addArticles(root, roots.size() == 1, articles);
            } else {
                items.forEach(item -> articles.add(article(item, FeedText.content(item), Set.of())));
            }
        }
        return articles.isEmpty() ? List.of(new Article("", "", Map.of(), List.of())) : articles;
    }

    /** The parser closes open elements silently, so the tags are counted. */
    private static boolean isUnclosed(Element root, String xml) {
        Pattern tags = Pattern.compile("<(/?)" + Pattern.quote(root.tagName()) + "(?:\\s[^<>]*+)?(?<!/)>");
        IntStream opened =
                tags.matcher(xml).results().mapToInt(tag -> tag.group(1).isEmpty() ? 1 : -1);
        return root.hasText() && opened.sum() > 0;
    }

    private static void addArticles(Element root, boolean only, List<Article> articles) {
        List<Element> records = XmlRecords.in(root);
        boolean row = records.size() == 1
                && !records.getFirst().equals(root)
                && (XmlRecords.isRow(records.getFirst()) || XmlRecords.hasTitle(records.getFirst()));
        if (records.size() < 2 && !row) {
            Article article = article(root, content(root, false), Set.of());
            // A file that is one article is named after the file.
            articles.add(only ? new Article("", article.text(), article.fields(), article.html()) : article);
            return;
        }
        Set<Element> separate = new HashSet<>(records);
        for (Element record : records) {
            Article article = article(record, content(record, true), separate);
            if (hasProse(article) || record.stream().skip(1).noneMatch(separate::contains)) {
                articles.add(article);
            }
        }
        Article rest = article(root, List.of(root), separate);
        if (!separate.contains(root) && hasProse(rest)) {
            articles.add(rest);
        }
    }

    private static boolean hasProse(Article article) {
        return article.text().lines().anyMatch(XmlRecords::isProse);
    }

    private static Article article(Element record, List<Element> parts, Set<Element> separate) {
        Lines lines = new Lines(element -> !element.equals(record) && separate.contains(element));
        parts.forEach(part -> part.filter(lines));
        lines.addLines(HtmlText.ofValue(XmlRecords.attributeText(record)));
        Set<Element> inText = new HashSet<>(parts);
        boolean whole = inText.contains(record);
        // Titles are both the first paragraph and a column.
        Map<String, String> fields = XmlFields.of(
                record,
                child -> separate.contains(child)
                        || ((whole || inText.contains(child))
                                && !XmlRecords.TITLES.contains(name(child))
                                && !ABOUT.contains(name(child))
                                && !name(child).equals("head")
                                && record.equals(child.parent())));
        String id = record.hasAttr("xml:id") ? record.attr("xml:id") : record.attr("id");
        return new Article(
                id.isEmpty() ? fields.getOrDefault("guid", fields.getOrDefault("id", "")) : id,
                lines.text.text(),
                fields,
                lines.html);
    }

    /**
     * Returns the body with its headline, lead and other prose, or the whole element if it has no body.
     *
     * @param inCollection whether the article is one of several; its short children are then fields, not paragraphs
     */
    private static List<Element> content(Element article, boolean inCollection) {
        Set<String> bodies = name(article).equals("tei") ? Set.of("text") : Set.of("body", "main", "text");
        List<Element> children = article.children();
        boolean structured =
                children.stream().anyMatch(child -> bodies.contains(name(child)) && child.childrenSize() > 0);
        boolean fields = inCollection
                && article.ownText().isBlank()
                && (!XmlRecords.attributeText(article).isEmpty()
                        || children.stream().anyMatch(XmlText::isTextColumn));
        if (!structured && !fields) {
            return List.of(article);
        }
        return children.stream()
                .filter(child -> {
                    String name = name(child);
                    return bodies.contains(name)
                            || LEADS.contains(name)
                            || XmlRecords.TITLES.contains(name)
                            || (structured
                                    ? !name.equals("head") && child.text().length() >= XmlRecords.PROSE_CHARS
                                    : XmlRecords.isBody(name)
                                            || PARAGRAPHS.contains(name)
                                            || XmlRecords.isPart(name)
                                            || (!ABOUT.contains(name) && XmlRecords.isProse(child.text())));
                })
                .toList();
    }

    private static boolean isTextColumn(Element child) {
        String name = name(child);
        return XmlRecords.isBody(name)
                || (child.childrenSize() == 0
                        && !XmlRecords.isPart(name)
                        && !LEADS.contains(name)
                        && XmlRecords.isProse(child.text()));
    }

    private static final class Lines implements NodeFilter {
        final TextLines text = new TextLines();
        final List<String> html = new ArrayList<>();

        /** The open block elements. */
        private final Deque<Element> blocks = new ArrayDeque<>();

        /** Caches whether a block has text next to its child elements, of which it may have any number. */
        private final Map<Element, Boolean> mixed = new HashMap<>();

        private final Predicate<Element> excluded;

        Lines(Predicate<Element> excluded) {
            this.excluded = excluded;
        }

        @Override
        public FilterResult head(Node node, int depth) {
            if (node instanceof TextNode words) {
                add(words);
            } else if (node instanceof Element element) {
                if (ABOUT.contains(name(element)) || UNREAD.contains(name(element)) || excluded.test(element)) {
                    return FilterResult.SKIP_ENTIRELY;
                }
                if (name(element).equals("lb") || name(element).equals("br")) {
                    text.endLine();
                } else if (isBlock(element)) {
                    blocks.push(element);
                    text.endBlock();
                } else {
                    text.begin(element);
                }
            }
            return FilterResult.CONTINUE;
        }

        /** Adds text. Lines that are not hard-wrapped become paragraphs. */
        private void add(TextNode words) {
            String all = LINE_END.matcher(words.getWholeText()).replaceAll("\n");
            String extracted = words instanceof FeedText.Decoded ? all : HtmlText.ofValue(all);
            String source = words instanceof FeedText.Decoded decoded ? decoded.html : extracted.equals(all) ? "" : all;
            if (!source.isEmpty()) {
                html.add(source);
                addLines(extracted);
                return;
            }
            Node around = words.parent();
            if (around != null
                    && (around.childNodeSize() <= 1 || words instanceof CDataNode)
                    && hasParagraphs(all, around)) {
                addLines(all);
            } else {
                text.add(all);
            }
        }

        /** Returns whether line breaks separate paragraphs, rather than wrap one. */
        private static boolean hasParagraphs(String text, Node parent) {
            return PLAIN_LINES.matcher(text).find()
                    || (parent instanceof Element element
                            && !PARAGRAPHS.contains(name(element))
                            && !PARTS.contains(name(element))
                            && SENTENCE_BREAK.matcher(text).find()
                            && !CONTINUATION.matcher(text.strip()).find());
        }

        void addLines(String all) {
            for (String line : all.split("\\R", -1)) {
                text.add(line);
                text.endLine();
            }
        }

        @Override
        public FilterResult tail(Node node, int depth) {
            if (node instanceof Element element) {
                if (element.equals(blocks.peek())) {
                    mixed.remove(blocks.pop());
                    text.endBlock();
                } else {
                    text.end(element);
                }
            }
            return FilterResult.CONTINUE;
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
