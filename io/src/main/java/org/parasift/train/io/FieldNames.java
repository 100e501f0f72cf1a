package org.parasift.train.io;

import static org.parasift.train.io.MalformedDataException.quote;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Maps fields to column or JSON member names. An exact match is preferred, then one that ignores case and punctuation,
 * then an alternative name from {@link Field} unless the user gave a name. An empty name means that the column is
 * absent.
 *
 * @param names the name of each requested field
 * @param textNeeded whether a text column is required
 */
public record FieldNames(Map<Field, String> names, boolean textNeeded) {
    private static final int NONE = -1;

    /** What is longer is a value, not the name of a column. */
    private static final int LONGEST_NAME = 60;

    private static final Pattern LEFT_OUT = Pattern.compile("[-_.#\uFEFF\u200B\\p{Z}\\t-\\r\\x1C-\\x1F]+");

    /** Names of fields for the value of the object they stand in, as WordPress, Drupal and converters of XML write them. */
    static final Set<String> VALUES =
            Set.of("rendered", "value", "#text", "_text", "$t", "__cdata", "$", "blocks", "sections");

    /** Copies the names. */
    public FieldNames {
        names = Collections.unmodifiableMap(new EnumMap<>(names));
    }

    /**
     * Creates a mapping that requires a text column.
     *
     * @param names the name of each requested field
     */
    public FieldNames(Map<Field, String> names) {
        this(names, true);
    }

    /** Whether data without a field is of no use. */
    boolean isNeeded(Field field) {
        return field == Field.LABEL || (field == Field.TEXT && textNeeded) || (isNamed(field) && !isAbsent(field));
    }

    Iterable<Field> wanted() {
        return names.keySet();
    }

    boolean isWanted(Field field) {
        return names.containsKey(field);
    }

    /** How many of the wanted fields some names hold for certain; 0 if the text or a wanted label is not among them. */
    int known(List<String> among) {
        List<String> plain = among.stream().map(FieldNames::plain).toList();
        int known = 0;
        for (Field field : wanted()) {
            boolean found = plain.contains(plain(name(field)))
                    || (!isNamed(field) && field.others().stream().anyMatch(plain::contains));
            if (!found && (field == Field.LABEL || (field == Field.TEXT && textNeeded))) {
                return 0;
            }
            known += found ? 1 : 0;
        }
        return known;
    }

    /** What to tell the user where a field bears another name than it was asked for; empty if it doesn't. */
    Optional<String> notice(Field field, String found) {
        boolean same = plain(found).equals(plain(name(field)));
        return same
                ? Optional.empty()
                : Optional.of(
                        "the " + field.usual() + " is read from " + quote(found) + " (see " + field.option() + ")");
    }

    /** The name that was asked for. */
    String name(Field field) {
        return names.getOrDefault(field, field.usual());
    }

    /** Whether the user has given a name of his own, which must be there then. */
    boolean isNamed(Field field) {
        return !name(field).equals(field.usual());
    }

    /** Whether the user says that there is none. */
    boolean isAbsent(Field field) {
        return name(field).isEmpty();
    }

    /**
     * Normalizes a name: {@code " Article_Text"} becomes {@code "articletext"}.
     *
     * @param name the name
     * @return the name in lower case, without separators
     */
    public static String plain(String name) {
        return LEFT_OUT.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /**
     * Which of some names hold the wanted fields, by their index. What holds the text holds nothing else.
     *
     * @throws MalformedDataException if several hold a field equally well
     */
    Map<Field, Integer> find(List<String> among) {
        Map<Field, Integer> found = new EnumMap<>(Field.class);
        List<String> left = new ArrayList<>(among);
        for (Field field : wanted()) {
            int index = find(field, left);
            if (index != NONE) {
                found.put(field, index);
            }
            if (index != NONE && field == Field.TEXT) {
                left.set(index, "");
            }
        }
        return found;
    }

    /**
     * Locates the requested fields.
     *
     * @param among the column names
     * @return the column index of each field that is present
     * @throws MalformedDataException if a required field is missing or a field is ambiguous
     */
    public Map<Field, Integer> findNeeded(List<String> among) {
        Map<Field, Integer> found = find(among);
        for (Field field : wanted()) {
            if (isNeeded(field) && !found.containsKey(field)) {
                throw missing(field, among);
            }
        }
        return found;
    }

    /** The index of the name that holds a field; -1 if none does. Several that do equally well are refused. */
    int find(Field field, List<String> among) {
        int known = find(field, among, among);
        return known != NONE || field != Field.TEXT || isNamed(field) ? known : soleText(among);
    }

    /** The same for names that are known for certain; messages have them as {@code shown}. */
    private int find(Field field, List<String> shown, List<String> among) {
        int exact = only(field, shown, among, name(field));
        if (exact != NONE) {
            return exact;
        }
        List<String> plain = among.stream().map(FieldNames::plain).toList();
        int alike = only(field, shown, plain, plain(name(field)));
        if (alike != NONE || isNamed(field)) {
            return alike;
        }
        boolean ofArticles = plain.containsAll(List.of(Field.ARTICLE.usual(), Field.PARAGRAPH.usual()));
        for (String other : field.others()) {
            boolean taken = field == Field.TEXT
                    && ofArticles
                    && (other.equals(Field.ARTICLE.usual()) || other.equals(Field.PARAGRAPH.usual()));
            // An index before the article is that of pandas, which numbers the rows.
            boolean ofRows = field == Field.PARAGRAPH
                    && other.equals("index")
                    && plain.indexOf(other) < find(Field.ARTICLE, shown, among);
            int index = taken || ofRows ? NONE : only(field, shown, plain, other);
            if (index != NONE) {
                return index;
            }
        }
        return NONE;
    }

    /**
     * Which way through objects within objects leads to the text.
     *
     * @param ways names of objects and, at last, of a field
     * @param sure whether only names that are known count
     */
    int findText(List<List<String>> ways, boolean sure) {
        List<String> shown = ways.stream().map(way -> String.join(".", way)).toList();
        if (shown.contains(name(Field.TEXT))) {
            return shown.indexOf(name(Field.TEXT));
        }
        List<String> last = ways.stream().map(FieldNames::telling).toList();
        return sure ? find(Field.TEXT, shown, last) : isNamed(Field.TEXT) ? NONE : soleText(last);
    }

    /** The last name on a way that says what stands there: {@code content} in {@code content.rendered}. */
    private static String telling(List<String> way) {
        int last = way.size() - 1;
        return way.get(last > 0 && VALUES.contains(way.get(last)) ? last - 1 : last);
    }

    /** The one name that ends like one of a text: {@code post_content}. */
    private static int soleText(List<String> among) {
        List<String> plain = among.stream().map(FieldNames::plain).toList();
        List<String> texts = plain.stream()
                .filter(name -> name.endsWith("text") || name.endsWith("body") || name.endsWith("content"))
                .toList();
        return texts.size() == 1 ? plain.indexOf(texts.get(0)) : NONE;
    }

    private static int only(Field field, List<String> shown, List<String> names, String name) {
        int first = names.indexOf(name);
        int last = names.lastIndexOf(name);
        if (first != last && !name.isEmpty()) {
            String found = shown.get(first).equals(shown.get(last))
                    ? "column " + quote(shown.get(first)) + " twice"
                    : "columns " + quote(shown.get(first)) + " and " + quote(shown.get(last));
            throw new MalformedDataException(0, found, "one; see " + field.option());
        }
        return name.isEmpty() ? NONE : first;
    }

    /** What to say when a field is nowhere. */
    MalformedDataException missing(Field field, List<String> among) {
        List<String> named = new ArrayList<>(among);
        named.removeIf(String::isBlank);
        if (named.stream().anyMatch(name -> name.length() > LONGEST_NAME || name.matches("[0-9]+"))) {
            return new MalformedDataException(
                    0, "no header with a column " + quote(name(field)), "column names in the first row");
        }
        String shown = String.join(", ", named.subList(0, Math.min(20, named.size())));
        return new MalformedDataException(
                0,
                "no column " + quote(name(field)),
                "it among the columns " + (shown.length() > 300 ? shown.substring(0, 300) + "…" : shown) + "; see "
                        + field.option());
    }
}
