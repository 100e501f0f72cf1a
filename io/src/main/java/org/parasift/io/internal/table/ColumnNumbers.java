package org.parasift.io.internal.table;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.TextField;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Decides whether a table whose text column is given as a number has a header. It has none, unless a row uses that number
 * as a name, as pandas does. A first row that merely holds the number, as a label or an id, is told apart by the rows below it.
 *
 * <pre>
 * 0,1            header: consecutive numbers          2,Talks resume      data: numbers below the 2
 * id,1           header: texts below the 1            1,Troops leave
 * </pre>
 */
final class ColumnNumbers {
    /** A value with this many words is a text, not a column name. */
    private static final int MIN_WORDS = 3;

    /** Up to four words that are not a number, an address or a sentence. */
    private static final Pattern NAME =
            Pattern.compile("(?=.{1,40}$)(?!https?:)[\\p{L}_#]\\S*+(?: \\S++){0,3}(?<![.!。])|N[or]\\.");

    private static final Pattern NUMBER_OR_URL = Pattern.compile("[-+]?[0-9][-+0-9.,:/ TZ]*+|https?://\\S++");

    private ColumnNumbers() {}

    /** Returns the index of the header among the first non-blank rows of a table, or empty if all are data. */
    static OptionalInt header(FieldNames fields, List<List<String>> rows) {
        long widest = 0;
        for (int i = 0; i < rows.size(); i++) {
            long filled = rows.get(i).stream().filter(cell -> !cell.isBlank()).count();
            if (filled > widest) {
                List<String> cells = rows.get(i).stream().map(String::strip).toList();
                if (isConsecutive(cells, rows) || namesText(fields, cells, rows.subList(i + 1, rows.size()))) {
                    return OptionalInt.of(i);
                }
                widest = filled;
            }
        }
        return OptionalInt.empty();
    }

    /** Returns whether a row counts from 0 or 1, after the blank name of an index. One number may be the label of a blank text. */
    private static boolean isConsecutive(List<String> cells, List<List<String>> rows) {
        List<String> named = cells.subList(cells.getFirst().isEmpty() ? 1 : 0, cells.size());
        int first = FieldNames.number(named.get(0));
        return (first == 0 || first == 1)
                && (named.size() > 1 || rows.stream().allMatch(row -> row.size() == 1))
                && IntStream.range(0, named.size()).allMatch(i -> FieldNames.number(named.get(i)) == first + i);
    }

    private static boolean namesText(FieldNames fields, List<String> cells, List<List<String>> below) {
        String number = fields.name(fields.leading());
        int named = cells.indexOf(number);
        int position = FieldNames.number(number) - 1;
        boolean exists = position >= 0 && position < cells.size();
        if (named < 0 || (exists && isText(cells.get(position)))) {
            return false;
        }
        // A text such as "2" in the second column is data, unless the row names the other columns too.
        if (named == position && !fields.needed().stream().map(fields::name).allMatch(cells::contains)) {
            return false;
        }
        List<String> values = values(below, named);
        long numbers =
                values.stream().filter(value -> value.matches("[-+]?[0-9.,]+")).count();
        return values.isEmpty() ? !exists : 2 * numbers < values.size();
    }

    private static boolean isText(String cell) {
        return FieldNames.number(cell) < 0
                && (!FieldNames.mayBeName(cell) || cell.split("\\s+", MIN_WORDS).length == MIN_WORDS);
    }

    /** Returns whether the first of some rows that are read as data seems to name the columns. */
    static boolean resemblesHeader(FieldNames fields, List<List<String>> rows) {
        List<String> first = rows.getFirst().stream().map(String::strip).toList();
        return hasCommonName(fields, first) || standsOut(fields, first, rows.subList(1, rows.size()));
    }

    /** Recognizes names in any language: a short text with a label of its own, above longer texts, numbers or repeated labels. */
    private static boolean standsOut(FieldNames fields, List<String> first, List<List<String>> below) {
        int text = FieldNames.number(fields.name(fields.leading())) - 1;
        int label = fields.isWanted(Field.LABEL) ? FieldNames.number(fields.name(Field.LABEL)) - 1 : -1;
        List<String> labels = values(below, label);
        if (cell(first, text).isEmpty() || labels.contains(cell(first, label))) {
            return false;
        }
        if (!first.stream()
                .allMatch(cell -> cell.isEmpty() || NAME.matcher(cell).matches())) {
            // A description of any length stands out by its label column alone.
            int words = words(cell(first, label));
            return mostly(labels, value -> Collections.frequency(labels, value) > 1 && 2 * words(value) < words);
        }
        int length = cell(first, text).length();
        return Field.LABEL.others().contains(Field.plain(cell(first, label)))
                || mostly(labels, value -> Collections.frequency(labels, value) > 1)
                || mostly(values(below, text), value -> value.length() > 2 * length)
                || IntStream.range(0, first.size())
                        .anyMatch(i ->
                                !first.get(i).isEmpty() && mostly(values(below, i), NUMBER_OR_URL.asMatchPredicate()));
    }

    private static int words(String value) {
        return value.split("\\s+", -1).length;
    }

    private static boolean mostly(List<String> values, Predicate<String> test) {
        return values.size() > 1 && values.stream().filter(test).count() >= 0.75 * values.size();
    }

    /** Returns the values of a column that are not blank. */
    private static List<String> values(List<List<String>> rows, int column) {
        return rows.stream()
                .map(row -> cell(row, column))
                .filter(value -> !value.isEmpty())
                .toList();
    }

    private static String cell(List<String> row, int column) {
        return column >= 0 && column < row.size() ? row.get(column).strip() : "";
    }

    /** Returns whether a row has a common name above the text or the label, or a typical column name. */
    private static boolean hasCommonName(FieldNames fields, List<String> cells) {
        return cells.stream().map(Field::plain).anyMatch(Set.of("id", "label", "url")::contains)
                || fields.needed().stream().anyMatch(field -> {
                    int column = FieldNames.number(fields.name(field)) - 1;
                    String cell = Field.plain(cell(cells, column));
                    return cell.equals(field.usual()) || (field == Field.TEXT && TextField.isName(cell));
                });
    }

    /** Adds the settings for a table without a header to an error, if its first row has no name that was requested. */
    static Problem withAdvice(MalformedDataException error, FieldNames fields, List<List<String>> rows) {
        Problem problem = error.problem();
        if (!fields.isWanted(Field.TEXT) || fields.isNamed(Field.TEXT) || !fields.textNeeded() || rows.isEmpty()) {
            return problem;
        }
        List<String> first = rows.getFirst();
        if (first.stream().map(Field::plain).anyMatch(name -> isKnown(fields, name))) {
            return problem;
        }
        if (fields.isWanted(Field.LABEL) && isOneColumn(rows)) {
            return Problem.of("lines of one column, as OpenNLP, Mallet and Tribuo read them", "a table")
                    .withRemedy("separate the label from the text with a tab, and add a header");
        }
        int text = 0;
        for (int i = 1; i < first.size(); i++) {
            text = length(rows, i) > length(rows, text) ? i : text;
        }
        if (resemblesHeader(new FieldNames(Map.of(Field.TEXT, Integer.toString(text + 1))), rows)) {
            return problem;
        }
        Phrase label = fields.isWanted(Field.LABEL)
                ? Phrase.of(Setting.LABEL_COLUMN, first.size() == 2 ? String.valueOf(2 - text) : "N")
                : Phrase.none();
        Phrase numbers = Phrase.of("for a table without a header, give column numbers: ")
                .plus(Phrase.together(List.of(Phrase.of(Setting.TEXT_COLUMN, String.valueOf(text + 1)), label)));
        return problem.withRemedy(Phrase.clauses(", or ", problem.remedy(), numbers));
    }

    /** Returns whether rows have no separator, or only as punctuation, which divides each into another number of cells. */
    private static boolean isOneColumn(List<List<String>> rows) {
        List<String> first = rows.getFirst();
        long alike = rows.stream()
                .filter(row -> row.size() > 1 && row.size() == first.size())
                .count();
        return words(first.getFirst()) >= MIN_WORDS && 2 * alike <= rows.size();
    }

    private static boolean isKnown(FieldNames fields, String name) {
        return TextField.isName(name) || fields.names().keySet().stream().anyMatch(field -> name.equals(field.usual()));
    }

    private static long length(List<List<String>> rows, int column) {
        return rows.stream()
                .mapToLong(row -> column < row.size() ? row.get(column).length() : 0)
                .sum();
    }
}
