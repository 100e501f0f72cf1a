package org.parasift.io.internal.markup;

import static org.parasift.io.internal.markup.XmlRecords.name;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Element;

/** Flattens the attributes and child elements of an XML record into columns, such as {@code author.email}. */
final class XmlFields {
    private static final int DEEPEST = 3;
    private static final Set<String> EXCLUDED = TextLines.names("teiheader head comments");

    /** These hold the value of the element that they belong to, as in Atom's link, category and author. */
    private static final Set<String> VALUES = TextLines.names("href term name value");

    private final Map<String, StringJoiner> values = new LinkedHashMap<>();
    private final Predicate<Element> skipped;

    private XmlFields(Predicate<Element> skipped) {
        this.skipped = skipped;
    }

    /** Returns the columns of a record, except those of skipped elements. Repeated values are joined by line feeds. */
    static Map<String, String> of(Element record, Predicate<Element> skipped) {
        XmlFields fields = new XmlFields(skipped);
        fields.addMembers(record, "", 0);
        Map<String, String> columns = new LinkedHashMap<>();
        fields.values.forEach((key, value) -> columns.put(key, value.toString()));
        return columns;
    }

    private void addMembers(Element element, String key, int depth) {
        for (Attribute attribute : element.attributes()) {
            if (!attribute.getKey().matches("xmlns.*|xsi:.*") && (depth > 0 || !XmlRecords.isText(attribute))) {
                add(key(key, attribute.getKey()), attribute.getValue());
            }
        }
        for (Element child : element.children()) {
            if (skipped.test(child) || (EXCLUDED.contains(name(child)) && child.childrenSize() > 0)) {
                continue;
            }
            String own = key(key, child.tagName());
            boolean leaf = child.childrenSize() == 0 || !child.ownText().isBlank();
            if (leaf && (child.hasText() || child.attributesSize() == 0)) {
                add(own, child.text());
            }
            if (child.childrenSize() == 0 || (!leaf && depth < DEEPEST)) {
                addMembers(child, own, depth + 1);
            } else if (!leaf) {
                add(own, child.text());
            }
        }
    }

    private static String key(String parent, String qualified) {
        String name = qualified.substring(qualified.lastIndexOf(':') + 1);
        return parent.isEmpty() ? name : VALUES.contains(name) ? parent : parent + "." + name;
    }

    private void add(String key, String value) {
        values.computeIfAbsent(key, unseen -> new StringJoiner("\n")).add(value);
    }
}
