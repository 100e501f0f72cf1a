package org.parasift.io.internal.field;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Maps fields to column or JSON member names. An exact match is preferred, then one that ignores case and punctuation,
 * then an alternative name from {@link Field} unless the user gave a name. An empty name means that the column is
 * absent. In a table, a number that is not a name selects a column by its position, from 1.
 *
 * @param names the name of each requested field
 * @param textNeeded whether a text column is required
 */
public record FieldNames(Map<Field, String> names, boolean textNeeded) {
    private static final Pattern GENERIC = Pattern.compile("position|pos|order|seq|sequence|index|idx|line.*");

    private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,8}");
    private static final int NONE = -1;

    /** A longer string is a value, not a column name. */
    private static final int MAX_NAME_LENGTH = 60;

    /** The number of columns that a message lists. */
    private static final int MAX_LISTED = 60;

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
        return field == Field.LABEL
                || (field == Field.TEXT && textNeeded)
                || (isNamed(field) && !isAbsent(field) && field != Field.TEASER);
    }

    /** Returns the required fields. */
    public List<Field> needed() {
        return names.keySet().stream().filter(this::isNeeded).toList();
    }

    /** Returns the field that identifies a table: the text, or the label if the texts are elsewhere. */
    public Field leading() {
        return textNeeded || isNamed(Field.TEXT) ? Field.TEXT : Field.LABEL;
    }

    /** {@return whether the text column is given as a number, so that a table may have no header} */
    public boolean isNumbered() {
        return number(name(leading())) >= 0;
    }

    /** Returns the number that a name consists of, or -1. */
    public static int number(String name) {
        return NUMBER.matcher(name).matches() ? Integer.parseInt(name) : NONE;
    }

    public boolean isWanted(Field field) {
        return names.containsKey(field);
    }

    /** Counts the requested fields that these names certainly include; 0 if the text or a requested label is missing. */
    public int known(List<String> among) {
        List<String> plain = among.stream().map(FieldNames::plain).toList();
        int known = 0;
        for (Field field : names.keySet()) {
            boolean found = plain.contains(plain(name(field)))
                    || (!isNamed(field) && field.others().stream().anyMatch(plain::contains));
            if (!found && number(name(field)) < 0 && (field == Field.LABEL || (field == Field.TEXT && textNeeded))) {
                return 0;
            }
            known += found ? 1 : 0;
        }
        return known;
    }

    /** Returns a notice if a field is read from an alternative name. */
    public Optional<Problem> notice(Field field, String found) {
        Problem notice = Problem.of("the " + field.usual() + " is read from " + quote(found))
                .see(field.setting());
        return plain(found).equals(plain(name(field))) ? Optional.empty() : Optional.of(notice);
    }

    /** Returns the requested name. */
    public String name(Field field) {
        return names.getOrDefault(field, field.usual());
    }

    /** Returns whether the user chose the name, which makes the column required. */
    public boolean isNamed(Field field) {
        return !name(field).equals(field.usual());
    }

    /** Returns whether the user disabled the field. */
    public boolean isAbsent(Field field) {
        return name(field).isEmpty();
    }

    /** Lower-cases a name and removes separators: {@code " Article_Text"} becomes {@code "articletext"}. */
    public static String plain(String name) {
        return Field.plain(name);
    }

    /** Returns false for a number or a long string, which are values rather than column names. */
    public static boolean mayBeName(String cell) {
        return cell.length() <= MAX_NAME_LENGTH && !cell.matches("[0-9]+");
    }

    /** {@return whether a name is the requested one for the text or, unless the user chose that, a known alternative} */
    public boolean isTextName(String name) {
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
        for (Field field : needed()) {
            if (!found.containsKey(field)) {
                found.put(field, position(field, among, found.getOrDefault(Field.TEXT, NONE)));
            }
        }
        return found;
    }

    /** Returns the index of the column that a field's number selects. Where numbers are names, none is a position. */
    private int position(Field field, List<String> among, int text) {
        int number = number(name(field));
        boolean isTextNumber =
                number >= 0 && text != NONE && number(among.get(text).strip()) == number;
        if (isTextNumber || (text != NONE && find(field, among) == text)) {
            Problem problem = Problem.of(
                    isTextNumber
                            ? Phrase.of(field.setting(), String.valueOf(number))
                            : Phrase.naming(field.setting(), name(field)));
            throw new MalformedDataException(0, problem.expecting(Phrase.of("another column than the text's")));
        }
        boolean numbered = among.stream()
                .mapToInt(name -> number(name.strip()))
                .anyMatch(name -> name >= 0 && name <= among.size());
        if (numbered || number < 1 || number > among.size() || number - 1 == text) {
            throw missing(field, among);
        }
        return number - 1;
    }

    /** Returns the index of the name that holds a field, or -1. Ambiguous matches are refused. */
    public int find(Field field, List<String> among) {
        return field == Field.TEXT && !isNamed(field)
                ? TextField.ofColumns(among).first()
                : find(field, among, among);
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
        Set<String> present = new HashSet<>(plain);
        for (String other : field.others().stream().filter(present::contains).toList()) {
            // An index before the article column is the row number that pandas adds.
            boolean ofRows = field == Field.PARAGRAPH
                    && other.equals("index")
                    && plain.indexOf(other) < find(Field.ARTICLE, shown, among);
            int index = ofRows ? NONE : only(field, shown, plain, other);
            if (index != NONE) {
                return index;
            }
        }
        return NONE;
    }

    /** Returns the index of the path that the user named as the text, or else of the nearest one that ends in that name, or -1. */
    int findNamedText(List<List<String>> paths) {
        List<String> shown = paths.stream().map(path -> String.join(".", path)).toList();
        int index = shown.indexOf(name(Field.TEXT));
        for (int depth : paths.stream().map(List::size).distinct().sorted().toList()) {
            List<String> level = paths.stream()
                    .map(path -> path.size() == depth ? TextField.telling(path) : "")
                    .toList();
            index = index == NONE ? find(Field.TEXT, shown, level) : index;
        }
        return index;
    }

    private static int only(Field field, List<String> shown, List<String> names, String name) {
        int first = names.indexOf(name);
        int last = names.lastIndexOf(name);
        if (first != last && !name.isEmpty()) {
            throw field.ambiguous(shown.get(first), shown.get(last));
        }
        return name.isEmpty() ? NONE : first;
    }

    /** Describes a missing field. Columns may be numbered, as those of raters are, but a long cell is probably a value. */
    public MalformedDataException missing(Field field, List<String> among) {
        List<String> named = among.stream().filter(name -> !name.isBlank()).toList();
        int more = named.size() - MAX_LISTED;
        String columns = named.stream()
                .limit(MAX_LISTED)
                .map(name -> name.length() > MAX_NAME_LENGTH || name.chars().anyMatch(Character::isISOControl)
                        ? quote(name)
                        : name)
                .collect(Collectors.joining(", ", "", more > 0 ? " and " + more + " more" : ""));
        Problem problem = named.stream().anyMatch(name -> name.length() > MAX_NAME_LENGTH)
                ? Problem.of(
                        "no header with a column " + quote(name(field)),
                        "column names in the first row, which has " + columns)
                : Problem.of("no column " + quote(name(field)), "it among the columns " + columns);
        String otherwise = field == Field.LABEL ? ", or add labels with 'parasift label'" : "";
        return new MalformedDataException(
                0, problem.withRemedy(Phrase.see(field.setting()).plus(otherwise)));
    }

    /**
     * Checks that the required fields are columns of a table without a header.
     *
     * @throws MalformedDataException if one is given as a name, or the table is too narrow
     */
    public void requireNumbers(int width) {
        for (Field field : needed()) {
            int number = number(name(field));
            if (number < 0) {
                Phrase expected = Phrase.of("a number for ")
                        .plus(field.setting())
                        .plus(" too, because ")
                        .plus(Phrase.of(leading().setting(), name(leading())))
                        .plus(" reads the first row as data");
                throw new MalformedDataException(
                        0,
                        Problem.of("no header with a column " + quote(name(field)))
                                .expecting(expected));
            }
            if (number < 1 || number > width) {
                Phrase expected =
                        Phrase.of("a number from 1 to " + width + " for ").plus(field.setting());
                throw new MalformedDataException(
                        0, Problem.of("no column " + number).expecting(expected));
            }
        }
    }

    /** Returns whether the field names alone show that records are paragraphs. */
    static boolean numbersParagraphs(Map<Field, String> names) {
        String paragraph = names.get(Field.PARAGRAPH);
        return paragraph != null && names.containsKey(Field.ARTICLE) && !isGeneric(paragraph);
    }

    public static boolean isGeneric(String name) {
        return GENERIC.matcher(FieldNames.plain(name)).matches();
    }
}
