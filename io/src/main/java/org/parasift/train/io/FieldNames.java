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
    private static final Pattern GENERIC = Pattern.compile("position|pos|order|seq|sequence|index|idx|line.*");

    private static final int NONE = -1;

    /** A longer string is a value, not a column name. */
    private static final int MAX_NAME_LENGTH = 60;

    private static final Pattern LEFT_OUT = Pattern.compile("[-_.#\uFEFF\u200B\\p{Z}\\t-\\r\\x1C-\\x1F]+");

    /** Fields that hold the value of their enclosing object, as written by WordPress, Drupal and XML converters. */
    static final Set<String> VALUES =
            Set.of("rendered", "value", "#text", "_text", "$t", "__cdata", "$", "blocks", "sections");

    /** Copies the names. */
    public FieldNames {
        names = Collections.unmodifiableMap(new EnumMap<>(names));
    }

    /** Creates a mapping that requires a text column. */
    public FieldNames(Map<Field, String> names) {
        this(names, true);
    }

    /** Returns whether a field is required. */
    boolean isNeeded(Field field) {
        return field == Field.LABEL || (field == Field.TEXT && textNeeded) || (isNamed(field) && !isAbsent(field));
    }

    boolean isWanted(Field field) {
        return names.containsKey(field);
    }

    /** Counts the requested fields that these names certainly include; 0 if the text or a requested label is missing. */
    int known(List<String> among) {
        List<String> plain = among.stream().map(FieldNames::plain).toList();
        int known = 0;
        for (Field field : names.keySet()) {
            boolean found = plain.contains(plain(name(field)))
                    || (!isNamed(field) && field.others().stream().anyMatch(plain::contains));
            if (!found && (field == Field.LABEL || (field == Field.TEXT && textNeeded))) {
                return 0;
            }
            known += found ? 1 : 0;
        }
        return known;
    }

    /** Returns a notice if a field is read from an alternative name. */
    Optional<String> notice(Field field, String found) {
        String notice = "the " + field.usual() + " is read from " + quote(found) + " (see " + field.option() + ")";
        return plain(found).equals(plain(name(field))) ? Optional.empty() : Optional.of(notice);
    }

    /** Returns the requested name. */
    String name(Field field) {
        return names.getOrDefault(field, field.usual());
    }

    /** Returns whether the user chose the name, which makes the column required. */
    boolean isNamed(Field field) {
        return !name(field).equals(field.usual());
    }

    /** Returns whether the user disabled the field. */
    boolean isAbsent(Field field) {
        return name(field).isEmpty();
    }

    /** Lower-cases a name and removes separators: {@code " Article_Text"} becomes {@code "articletext"}. */
    public static String plain(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) < 'a' || name.charAt(i) > 'z') {
                return LEFT_OUT.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
            }
        }
        return name;
    }

    /** Returns false for a number or a long string, which are values rather than column names. */
    static boolean mayBeName(String cell) {
        return cell.length() <= MAX_NAME_LENGTH && !cell.matches("[0-9]+");
    }

    /** Returns whether a name is the requested one for the text or, unless the user chose that, a known alternative. */
    boolean isTextName(String name) {
        String plain = plain(name);
        return plain.equals(plain(name(Field.TEXT)))
                || (!isNamed(Field.TEXT) && Field.TEXT.others().contains(plain));
    }

    /**
     * Maps the requested fields to indexes of names. The text column holds no other field.
     *
     * @throws MalformedDataException if several names match a field equally well
     */
    public Map<Field, Integer> find(List<String> among) {
        Map<Field, Integer> found = new EnumMap<>(Field.class);
        List<String> left = new ArrayList<>(among);
        for (Field field : names.keySet()) {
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
     * Returns the index among the column names of each requested field that is present.
     *
     * @throws MalformedDataException if a required field is missing or a field is ambiguous
     */
    public Map<Field, Integer> findNeeded(List<String> among) {
        Map<Field, Integer> found = find(among);
        for (Field field : names.keySet()) {
            if (isNeeded(field) && !found.containsKey(field)) {
                throw missing(field, among);
            }
        }
        return found;
    }

    /** Returns the index of the name that holds a field, or -1. Ambiguous matches are refused. */
    int find(Field field, List<String> among) {
        int known = find(field, among, among);
        if (known != NONE || field != Field.TEXT || isNamed(field)) {
            return known;
        }
        int sole = soleText(among);
        if (sole != NONE) {
            return sole;
        }
        // A flattened record names its columns by their paths, as in text.value.
        List<List<String>> paths =
                among.stream().map(name -> List.of(name.split("\\.", -1))).toList();
        int flattened =
                find(field, among, paths.stream().map(FieldNames::telling).toList());
        return flattened != NONE ? flattened : CrawlerFields.findText(paths);
    }

    /** Matches only names that are known exactly; messages use the spellings in {@code shown}. */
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
            // An index before the article column is the row number that pandas adds.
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
     * Selects the path through nested objects that leads to the text.
     *
     * @param ways candidate paths of object names, each ending with a field name
     * @param sure whether only known names count
     */
    int findText(List<List<String>> ways, boolean sure) {
        List<String> shown = ways.stream().map(way -> String.join(".", way)).toList();
        if (shown.contains(name(Field.TEXT))) {
            return shown.indexOf(name(Field.TEXT));
        }
        List<String> last = ways.stream().map(FieldNames::telling).toList();
        return sure ? find(Field.TEXT, shown, last) : isNamed(Field.TEXT) ? NONE : soleText(last);
    }

    /** Returns the last meaningful name on a path, such as {@code content} in {@code content.rendered}. */
    private static String telling(List<String> way) {
        int last = way.size() - 1;
        return way.get(last > 0 && VALUES.contains(way.get(last)) ? last - 1 : last);
    }

    /** Finds the only name that ends like a text column, such as {@code post_content}. */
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

    /** Describes a missing field. */
    MalformedDataException missing(Field field, List<String> among) {
        List<String> named = new ArrayList<>(among);
        named.removeIf(String::isBlank);
        if (named.stream().anyMatch(name -> !mayBeName(name))) {
            return new MalformedDataException(
                    0, "no header with a column " + quote(name(field)), "column names in the first row");
        }
        String shown = String.join(", ", named.subList(0, Math.min(20, named.size())));
        String columns = shown.length() > 300 ? shown.substring(0, 300) + "…" : shown;
        return new MalformedDataException(
                0, "no column " + quote(name(field)), "it among the columns " + columns + "; see " + field.option());
    }

    /** Returns whether the field names alone show that records are paragraphs. */
    static boolean numbersParagraphs(Map<Field, String> names) {
        String paragraph = names.get(Field.PARAGRAPH);
        return paragraph != null && names.containsKey(Field.ARTICLE) && !isGeneric(paragraph);
    }

    static boolean isGeneric(String name) {
        return GENERIC.matcher(FieldNames.plain(name)).matches();
    }
}
