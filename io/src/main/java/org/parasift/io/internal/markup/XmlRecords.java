package org.parasift.io.internal.markup;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Finds the elements of an XML document that are articles. The first pass recognizes articles by their names
 * and children. The second finds repeated elements of any name that hold prose.
 *
 * <p>Articles are found down to 200 levels deep.
 */
final class XmlRecords {
    static final Set<String> TITLES = TextLines.names("title headline hl1 titel titre titulo");

    private static final Set<String> ARTICLES = TextLines.names("tei article doc document story newsitem nitf");

    /** These name records in a collection, but also parts of an article. */
    private static final Set<String> RECORDS = TextLines.names("item record page entry post row hit result");

    /** These name an article if they hold prose themselves, and otherwise a collection. */
    private static final Set<String> NEWS = TextLines.names("news meldung nachricht noticia notizia depeche");

    private static final Set<String> PARTS = TextLines.names(
            "section sec div block chapter part figure fig image img media caption comment channel feed p para paragraph");

    private static final Set<String> SMALL_PARTS = TextLines.names(
            "par graf absatz alinea parrafo paragraphe paragrafo sentence s seg u ab l line li ul ol list quote blockquote"
                    + " head h1 h2 h3 h4 h5 h6 table tr td cell hi b i em strong a span");
    private static final Set<String> BODIES =
            TextLines.names("main encoded description inhalt texte texto testo contenu contenido");
    private static final Pattern IDENTITY = Pattern.compile("(?i)(.*[:_-])?(id|url|link|title|date)");
    private static final Pattern SENTENCE_END = Pattern.compile("[.!?。][\"'”’»)]?$|[\"”]$");

    /** Text counts as prose from this length, even if it does not end like a sentence. */
    static final int PROSE_CHARS = 200;

    private static final int DEEPEST = 200;

    private XmlRecords() {}

    /** Returns the articles at or below an element, in document order. */
    static List<Element> in(Element root) {
        Set<Element> records = new HashSet<>(find(root, false, 0));
        Map<Group, Set<Element>> groups = new LinkedHashMap<>();
        collect(root, root, root, records, groups);
        Set<String> kinds = records.stream().map(XmlRecords::name).collect(Collectors.toCollection(HashSet::new));
        groups.keySet().stream().filter(group -> records.contains(group.scope)).forEach(group -> kinds.add(group.name));
        List<Element> repeated = new ArrayList<>();
        Map<Element, Boolean> titles = new HashMap<>();
        Predicate<Element> titled = element -> titles.computeIfAbsent(element, XmlRecords::hasTitle);
        groups.forEach((group, holders) -> {
            boolean known = kinds.contains(group.name) && !records.contains(group.scope);
            if (known || (holders.size() > 1 && areArticles(List.copyOf(holders), group.scope, titled))) {
                repeated.addAll(holders);
            }
        });
        records.addAll(widened(repeated, records, root));
        return root.stream().filter(records::contains).toList();
    }

    private static List<Element> find(Element element, boolean inArticle, int depth) {
        if (depth > DEEPEST) {
            throw new MalformedDataException(0, "deeply nested XML", "at most " + DEEPEST + " levels");
        }
        String name = name(element);
        boolean record = isRecord(element, inArticle, depth);
        boolean ownText = record && hasBody(element);
        List<Element> found = new ArrayList<>();
        Set<String> kinds = new HashSet<>();
        List<Element> children = element.children();
        List<List<Element>> below = new ArrayList<>();
        for (Element child : children) {
            List<Element> own = isAnnotation(child)
                    ? List.of()
                    : find(
                            child,
                            inArticle || ARTICLES.contains(name) || (ownText && !name.equals("envelope")),
                            depth + 1);
            below.add(own);
            if (own.size() == 1 && own.getFirst().equals(child)) {
                kinds.add(name(child));
            }
        }
        boolean ownProse = record && isProse(element.ownText());
        for (int i = 0; i < children.size(); i++) {
            Element child = children.get(i);
            // A sibling of the same kind is a record too, even if its text is missing.
            found.addAll(below.get(i).isEmpty() && kinds.contains(name(child)) ? List.of(child) : below.get(i));
            ownProse |= record && hasStory(child, below.get(i));
        }
        boolean nestedArticle = found.size() == 1
                && (hasTitle(found.get(0))
                        ? ownProse || (ownText && hasTitle(element))
                        : ownProse
                                && (isArticleName(name(found.getFirst()))
                                        || name(found.getFirst()).equals(name)));
        if (record && found.size() <= 1 && !nestedArticle) {
            // The text column of a row may be called "article".
            boolean column = !found.isEmpty()
                    && children.contains(found.getFirst())
                    && found.getFirst().childrenSize() == 0
                    && found.getFirst().attributesSize() == 0;
            return found.isEmpty() || ownText || column || ARTICLES.contains(name) ? List.of(element) : found;
        }
        if ((ownText || ownProse) && !name.equals("envelope")) {
            found.add(0, element);
        }
        return found;
    }

    /** Returns whether a child is a body or paragraph with prose outside the given records. */
    private static boolean hasStory(Element child, List<Element> records) {
        String name = name(child);
        if (!(isBody(name) || isPart(name)) || name.equals("description")) {
            return false;
        }
        return records.isEmpty() ? child.stream().anyMatch(part -> isProse(part.ownText())) : holdsProse(child);
    }

    private static boolean isRecord(Element element, boolean inArticle, int depth) {
        String name = name(element);
        if (PARTS.contains(name) || isBody(name)) {
            return false;
        }
        boolean substantial =
                depth <= 1 || element.childrenSize() > 0 || element.ownText().length() >= 80;
        if (ARTICLES.contains(name)) {
            return substantial || !inArticle;
        }
        if (RECORDS.contains(name)) {
            return hasBody(element) || (inArticle ? depth == 1 : substantial);
        }
        if (NEWS.contains(name) && (holdsProse(element) || hasChild(element, "text"::equals))) {
            return true;
        }
        return hasTitle(element)
                ? hasBody(element) || (!inArticle && hasChild(element, PARTS::contains))
                : !inArticle && hasChild(element, child -> isBody(child) && !child.equals("description"));
    }

    /** The elements of one name that hold prose, within the nearest record or the root. */
    private record Group(Element scope, String name) {}

    /** Attributes all prose to its holder: the nearest element that is not a paragraph or a similar part. */
    private static void collect(
            Element element, Element outer, Element around, Set<Element> records, Map<Group, Set<Element>> groups) {
        String name = name(element);
        if (isAnnotation(element) || TITLES.contains(name)) {
            return;
        }
        Element scope = records.contains(element) ? element : around;
        Element holder = isPart(name) ? outer : element;
        if (!holder.equals(scope) && isProse(element.ownText())) {
            groups.computeIfAbsent(new Group(scope, name(holder)), key -> new LinkedHashSet<>())
                    .add(holder);
        }
        for (Element child : element.children()) {
            collect(child, holder, scope, records, groups);
        }
    }

    /** Returns whether elements of one name are separate articles rather than the parts of one. */
    private static boolean areArticles(List<Element> holders, Element scope, Predicate<Element> hasTitle) {
        Element first = holders.getFirst();
        Element parent = first.parent();
        if (parent == null
                || first.parents().stream().anyMatch(above -> name(above).matches("body|text|main"))) {
            return false;
        }
        String kind = name(scope);
        boolean titled = hasTitle.test(parent) || hasTitle.test(scope);
        boolean named = ARTICLES.contains(kind) || RECORDS.contains(kind);
        boolean mayBeCollection = !named
                || (scope.parent() instanceof Document
                        && (kind.matches("doc|document|result") || name(first).equals("text")));
        if (titled && (named || !holders.stream().allMatch(XmlRecords::isIdentified))) {
            // Holders that have a title each are articles, whatever they are in.
            return !parent.equals(scope) && !parent.equals(holders.get(1).parent()) && hasTitle.test(parent) && !named;
        }
        return mayBeCollection || holders.stream().allMatch(XmlRecords::isIdentified);
    }

    /** Extends each holder to the largest element that contains no other article, so that it keeps its title and fields. */
    private static List<Element> widened(List<Element> holders, Set<Element> records, Element root) {
        Map<Element, Integer> inside = new HashMap<>();
        Set<Element> all = new HashSet<>(records);
        all.addAll(holders);
        for (Element article : holders.isEmpty() ? Set.<Element>of() : all) {
            for (Element above = article; above != null; above = above.parent()) {
                inside.merge(above, 1, Integer::sum);
            }
        }
        List<Element> widened = new ArrayList<>();
        for (Element holder : holders) {
            Element widest = holder;
            for (Element above = holder.parent();
                    above != null && !above.equals(root) && inside.getOrDefault(above, 0) == 1;
                    above = above.parent()) {
                widest = above;
            }
            widened.add(widest);
        }
        return widened;
    }

    private static boolean isIdentified(Element element) {
        return element.attributes().asList().stream()
                .anyMatch(attribute -> IDENTITY.matcher(attribute.getKey()).matches());
    }

    private static boolean holdsProse(Element element) {
        return isProse(element.ownText())
                || element.children().stream().anyMatch(child -> isPart(name(child)) && holdsProse(child));
    }

    /** Returns whether a text is long, or ends like a sentence. */
    static boolean isProse(String text) {
        int length = text.length();
        return length >= PROSE_CHARS
                || (length > 20
                        && SENTENCE_END.matcher(text).region(length - 2, length).find())
                || (length >= 80 && (text.contains(". ") || text.contains(".</")));
    }

    private static boolean hasBody(Element element) {
        return hasChild(element, XmlRecords::isBody) || !attributeText(element).isEmpty();
    }

    static boolean hasTitle(Element element) {
        return hasChild(element, TITLES::contains);
    }

    /** Returns a text stored in an attribute, as in {@code <row text="…"/>}. */
    static String attributeText(Element element) {
        return element.attributes().asList().stream()
                .filter(XmlRecords::isText)
                .map(Attribute::getValue)
                .collect(Collectors.joining("\n"));
    }

    static boolean isText(Attribute attribute) {
        return attribute.getKey().matches("(?i)text|body|content");
    }

    private static boolean hasChild(Element element, Predicate<String> named) {
        return element.children().stream().map(XmlRecords::name).anyMatch(named);
    }

    private static boolean isAnnotation(Element element) {
        return name(element).equals("comments") || name(element).equals("teiheader");
    }

    private static boolean isArticleName(String name) {
        return ARTICLES.contains(name) || NEWS.contains(name);
    }

    /** Returns whether an element is a row of a result set or table. */
    static boolean isRow(Element element) {
        return RECORDS.contains(name(element));
    }

    static boolean isPart(String name) {
        return PARTS.contains(name) || SMALL_PARTS.contains(name);
    }

    static boolean isBody(String name) {
        return BODIES.contains(name) || name.endsWith("text") || name.endsWith("body") || name.endsWith("content");
    }

    /** Returns the lower-case name without its namespace prefix. */
    static String name(Element element) {
        String name = element.normalName();
        return name.substring(name.lastIndexOf(':') + 1);
    }
}
