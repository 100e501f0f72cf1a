package org.parasift.io.internal.columns;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.io.internal.field.FieldNames;

/**
 * Ranks the columns that can be the text or the label. Their values decide whether they can; their names mainly decide
 * the order.
 */
public final class ColumnCandidates {
    private static final double MAX_LABEL_WORDS = 8;

    /** Up to this many recurring values are the answers to a question, however long they are. */
    private static final int MAX_ANSWERS = 12;

    private static final int MAX_NAME_WORDS = 4;
    private static final Pattern WORD_BOUNDARY = Pattern.compile("\\P{L}+|(?<=\\p{Ll})(?=\\p{Lu})");

    private static final Set<String> TEXT = names("""
            text body content message sentence paragraph tweet comment review post statement utterance passage sms \
            description abstract narrative claim""");

    private static final Set<String> LABEL =
            names("label labels class category answer choose annotation adjudicated majority cats");

    private static final Set<String> TASK = names("""
            target topic topics type tag tags code sentiment stance polarity emotion intent rating stars relevant \
            relevance related spam gold final is y""");

    /** Words in the names of columns that identify or count something, and so are not labels. */
    private static final Set<String> BOOKKEEPING = names("""
            id ids uid index idx unnamed date time timestamp year month day seconds count length confidence judgments \
            split fold""");

    /** Words in the names of columns that describe a row's origin, and so are rarely labels. */
    private static final Set<String> ORIGIN = names("""
            source site outlet author user username speaker annotator worker coder rater lang language country city \
            region location timezone channel status state golden file filename page batch set keyword note notes""");

    /** What rows are, or are part of. */
    private static final Set<String> UNITS =
            names("doc document article story speech sent para line row unit item task");

    private ColumnCandidates() {}

    private static Set<String> names(String words) {
        return Set.of(words.split(" ", -1));
    }

    /** Returns the columns that can be the text, the most likely first. */
    static List<ColumnProfile> texts(List<ColumnProfile> columns, long rows) {
        List<ColumnProfile> varied = columns.stream()
                .filter(column -> column.kind() == ValueKind.WORDS && 5 * column.filled() > rows)
                .filter(column ->
                        !isAnswers(column) || (column.distinct() > 1 && isNamed(column, TEXT) && column.isProse()))
                .sorted(Comparator.comparingDouble(column -> -textScore(column, rows)))
                .toList();
        List<ColumnProfile> prose = varied.stream()
                .filter(column -> column.isProse() || TEXT.contains(FieldNames.plain(column.name())))
                .toList();
        return prose.isEmpty()
                ? varied.stream()
                        .filter(column -> !isNamed(column, BOOKKEEPING))
                        .toList()
                : prose;
    }

    private static boolean isAnswers(ColumnProfile column) {
        return column.isCategorical() && column.distinct() <= MAX_ANSWERS;
    }

    /** A column that repeats an article for each of its sentences is longer than the text, but has fewer values. */
    private static double textScore(ColumnProfile column, long rows) {
        double name = (isNamed(column, TEXT) ? 1.5 : 0) - (isNamed(column, ORIGIN) ? 1.5 : 0);
        return name + Math.log1p(column.meanWords()) + Math.log(column.distinct()) + 2.0 * column.filled() / rows;
    }

    /** Returns the columns that can be the label, the most likely first. */
    static List<ColumnProfile> labels(List<ColumnProfile> columns, long rows) {
        return columns.stream()
                .filter(column -> canBeLabel(column, rows))
                .sorted(Comparator.comparingDouble(column -> -labelScore(column, rows)))
                .toList();
    }

    private static boolean canBeLabel(ColumnProfile column, long rows) {
        if (isBookkeeping(column)) {
            return false;
        }
        boolean constant = column.distinct() == 1 && column.filled() == rows;
        if (constant || !column.isCategorical()) {
            return false;
        }
        return switch (column.kind()) {
            case INTEGER, STRUCTURE -> true;
            case WORDS -> isAnswers(column) || column.meanWords() <= MAX_LABEL_WORDS;
            case FRACTION -> isAnswers(column) && !words(column.name()).contains("confidence");
            case REFERENCE -> false;
        };
    }

    /** An id may be the code of a class, as {@code frame_id} is, and a question may contain any word. */
    private static boolean isBookkeeping(ColumnProfile column) {
        List<String> words = words(column.name());
        boolean mayBeCode = words.size() > 1
                && words.contains("id")
                && Stream.of(UNITS, TEXT, ORIGIN).noneMatch(names -> isNamed(column, names));
        return isNamed(column, BOOKKEEPING)
                && !(mayBeCode || words.size() > MAX_NAME_WORDS || isNamed(column, LABEL) || isNamed(column, TASK));
    }

    /** Prefers a telling name, a value in every row, few labels, and no label that nearly every row has. */
    private static double labelScore(ColumnProfile column, long rows) {
        double name =
                (isNamed(column, LABEL) ? 3 : 0) + (isNamed(column, TASK) ? 1.5 : 0) - (isMetadata(column) ? 2 : 0);
        double commonest = (double) column.values().getFirst().getValue() / column.filled();
        double tooMany = Math.max(0, Math.log((double) column.distinct() / MAX_ANSWERS));
        return name + 3.0 * column.filled() / rows - tooMany - (commonest > 0.95 ? 1 : 0);
    }

    /** Returns whether a column's name says that it describes a row, as in a table that has no labels. */
    public static boolean isMetadata(ColumnProfile column) {
        return column.name().startsWith("_") || isNamed(column, ORIGIN) || isNamed(column, BOOKKEEPING);
    }

    /** Returns whether a cell is a common column name that is not also a common label. */
    static boolean isTypicalName(String cell) {
        String name = FieldNames.plain(cell);
        return TEXT.contains(name) || LABEL.contains(name) || BOOKKEEPING.contains(name);
    }

    private static boolean isNamed(ColumnProfile column, Set<String> names) {
        return words(column.name()).stream().anyMatch(names::contains);
    }

    private static List<String> words(String name) {
        return WORD_BOUNDARY
                .splitAsStream(name)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }
}
