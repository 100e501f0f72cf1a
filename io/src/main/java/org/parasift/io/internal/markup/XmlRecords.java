package org.parasift.io.internal.markup;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Element;
import org.parasift.train.io.MalformedDataException;

/** Finds the elements of an XML document that are articles, at any depth. */
final class XmlRecords {
    static final Set<String> TITLES = TextLines.names("title headline hl1 titel titre titulo");

    private static final Set<String> ARTICLES = TextLines.names("tei article doc document story newsitem nitf");

    /** These name records in a collection, but also parts of an article. */
    private static final Set<String> RECORDS = TextLines.names("item record page entry post row hit result");

    private static final Set<String> PARTS = TextLines.names(
            "section sec div block chapter part figure fig image img media caption comment channel feed p para paragraph");
    private static final Set<String> BODIES =
            TextLines.names("main encoded description inhalt texte texto testo contenu contenido");
    private static final int DEEPEST = 200;

    private XmlRecords() {}

    /** Returns the articles at or below an element, in document order. */
    static List<Element> in(Element root) {
        return find(root, false, 0);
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
            List<Element> own = name(child).matches("comments|teiheader")
                    ? List.of()
                    : find(
                            child,
                            inArticle || ARTICLES.contains(name) || (ownText && !name.equals("envelope")),
                            depth + 1);
            below.add(own);
            if (own.size() == 1 && own.get(0).equals(child)) {
                kinds.add(name(child));
            }
        }
        for (int i = 0; i < children.size(); i++) {
            // A sibling of the same kind is a record too, even if its text is missing.
            found.addAll(
                    below.get(i).isEmpty() && kinds.contains(name(children.get(i)))
                            ? List.of(children.get(i))
                            : below.get(i));
        }
        boolean nestedArticle = found.size() == 1
                && ownText
                && hasChild(element, TITLES::contains)
                && hasChild(found.get(0), TITLES::contains);
        if (record && found.size() <= 1 && !nestedArticle) {
            return found.isEmpty() || ownText || ARTICLES.contains(name) ? List.of(element) : found;
        }
        if (ownText && !name.equals("envelope")) {
            found.add(0, element);
        }
        return found;
    }

    private static boolean isRecord(Element element, boolean inArticle, int depth) {
        String name = name(element);
        if (PARTS.contains(name) || isBody(name)) {
            return false;
        }
        boolean titled = hasChild(element, TITLES::contains);
        boolean substantial =
                depth <= 1 || element.childrenSize() > 0 || element.ownText().length() >= 80;
        if (ARTICLES.contains(name)) {
            return substantial || !inArticle;
        }
        if (RECORDS.contains(name)) {
            return hasBody(element) || (inArticle ? depth == 1 : substantial);
        }
        return titled
                ? hasBody(element) || (!inArticle && hasChild(element, PARTS::contains))
                : !inArticle && hasChild(element, child -> isBody(child) && !child.equals("description"));
    }

    private static boolean hasBody(Element element) {
        return hasChild(element, XmlRecords::isBody) || !attributeText(element).isEmpty();
    }

    /** Returns a text stored in an attribute, as in {@code <row text="…"/>}. */
    static String attributeText(Element element) {
        return element.attributes().asList().stream()
                .filter(attribute -> attribute.getKey().matches("(?i)text|body"))
                .map(Attribute::getValue)
                .collect(Collectors.joining("\n"));
    }

    private static boolean hasChild(Element element, Predicate<String> named) {
        return element.children().stream().map(XmlRecords::name).anyMatch(named);
    }

    private static boolean isBody(String name) {
        return BODIES.contains(name) || name.endsWith("text") || name.endsWith("body") || name.endsWith("content");
    }

    /** Returns the lower-case name without its namespace prefix. */
    static String name(Element element) {
        String name = element.normalName();
        return name.substring(name.lastIndexOf(':') + 1);
    }
}
