package org.parasift.io.internal.columns;

import static org.parasift.io.internal.data.MalformedDataException.quote;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.io.internal.columns.TextColumn.Claim;
import org.parasift.io.internal.data.Field;

/**
 * Chooses the columns of one file, for every command. The user's options come first, then the columns of a model's training
 * run, then the default names and their alternatives. The values overrule all but the options.
 *
 * <p>Labelled data is examined to its end, because it may be sorted. Of other input, only the first rows are. Of the start of
 * a stream, only the first row can change a column, because the result must not depend on how many have arrived; see {@link
 * StreamColumns}.
 *
 * <p>Of unlabelled input, at most 500 rows within the first megabyte are examined.
 */
public final class ColumnChoice {
    private final TableSource file;
    private final ColumnRequest request;
    private final Map<Field, String> recorded;
    private final Map<Field, String> changes = new EnumMap<>(Field.class);
    private final List<String> notes = new ArrayList<>();
    private Optional<String> replacement = Optional.empty();
    private boolean lacksTexts;
    private boolean isFinal;
    private boolean needsMoreRows;

    private ColumnChoice(TableSource file, ColumnRequest request) {
        this.file = file;
        this.request = request;
        this.recorded = RecordedColumns.in(file, request);
        changes.putAll(recorded);
    }

    /** Examines a file. If it is unreadable or lacks a column, nothing changes, and reading it reports why. */
    public static ColumnChoice of(TableSource file, ColumnRequest request) {
        ColumnChoice choice = new ColumnChoice(file, request);
        choice.examine();
        return choice;
    }

    private void examine() {
        if (!request.isLabelled() && !file.hasRecords(column(Field.TEXT))) {
            return;
        }
        FirstRecords first = FirstRecords.of(file, columns());
        examineValues(first);
        if (request.asksForArticles() && lacksParagraphNumbers()) {
            changes.put(Field.PARAGRAPH, "");
        }
    }

    private void examineValues(FirstRecords first) {
        isFinal = request.given().contains(Field.TEXT);
        if (first.isPlain() && !recorded.containsKey(Field.TEXT)) {
            isFinal = true;
            return;
        }
        if (request.isLabelled() && !first.hasLabels() && !has(file, Field.LABEL)) {
            return; // reading fails, and leads to a ColumnGuess
        }
        ColumnSurvey survey =
                request.isLabelled() ? ColumnSurvey.of(file, columns()) : ColumnSurvey.ofFirstRows(file, columns());
        Optional<ColumnProfile> named = survey.find(Field.TEXT, columns());
        // Where a field is empty, the reader itself may find the page in another format.
        if (named.isPresent() && (named.get().contents() == Contents.TEXTS || !first.hasTexts())) {
            chooseText(survey, named.get());
        }
        named.flatMap(text -> survey.find(Field.LABEL, columns())).ifPresent(label -> checkLabel(survey, label));
        needsMoreRows = file.isStreamStart() && replacement.isEmpty() && isFirstRowDoubtful();
    }

    private boolean isFirstRowDoubtful() {
        ColumnSurvey first = ColumnSurvey.ofFirstRow(file, columns());
        return first.find(Field.TEXT, columns())
                .filter(named -> new TextColumn(first, named, claimOf(named), List.of()).isDoubtful())
                .isPresent();
    }

    private void chooseText(ColumnSurvey survey, ColumnProfile named) {
        Claim claim = claimOf(named);
        TextColumn text = new TextColumn(
                survey,
                named,
                claim,
                survey.find(Field.LABEL, columns()).stream().toList());
        boolean namesArticles = claim == Claim.LOOSE
                && request.given().contains(Field.ARTICLE)
                && survey.column(column(Field.ARTICLE)).equals(Optional.of(named));
        Optional<ColumnProfile> better = (file.isStreamStart() ? replacementInStream(claim) : text.replacement())
                .or(() -> text.bestRival().filter(any -> namesArticles));
        if (better.isPresent()) {
            replacement = better.map(ColumnProfile::name);
            recorded.remove(Field.TEXT);
            changes.put(Field.TEXT, better.get().name());
            notes.add(namesArticles ? readFrom(better.get()) : text.noteOnReading(better.get(), request.isLabelled()));
            return;
        }
        lacksTexts = named.contents() == Contents.NOTHING;
        if (request.isLabelled() && lacksTexts) {
            return; // the error says so
        }
        if (recorded.containsKey(Field.TEXT)
                && survey.find(Field.TEXT, request.columns()).equals(Optional.of(named))
                && file.hasRecords(Field.TEXT.usual())) {
            // The default name finds it too, and still allows records that have the text in another field.
            recorded.remove(Field.TEXT);
            changes.remove(Field.TEXT);
        } else if (request.isLabelled() && claim == Claim.LOOSE && isOnlySource(survey, named)) {
            changes.put(Field.TEXT, named.name()); // so that a model records it
            notes.add(readFrom(named));
        }
        text.noteOnKeeping(request.isLabelled()).ifPresent(notes::add);
    }

    /**
     * One record is no evidence against an exact name, because a client may send an empty or numeric text first. The
     * exceptions are {@code text} itself, and the layout of news-please, whose {@code text} is always null.
     */
    private Optional<ColumnProfile> replacementInStream(Claim claim) {
        ColumnSurvey first = ColumnSurvey.ofFirstRow(file, columns());
        return first.find(Field.TEXT, columns())
                .flatMap(named -> new TextColumn(first, named, claim, List.of()).replacement())
                .filter(rival -> claim == Claim.LOOSE
                        || TextColumn.isDefault(rival)
                        || rival.name().equals("maintext"));
    }

    private Claim claimOf(ColumnProfile text) {
        if (request.given().contains(Field.TEXT)) {
            return Claim.GIVEN;
        }
        return recorded.containsKey(Field.TEXT) || TextColumn.isDefault(text) ? Claim.EXACT : Claim.LOOSE;
    }

    /** Returns whether naming a column loses no record that has its text in another field. */
    private static boolean isOnlySource(ColumnSurvey survey, ColumnProfile named) {
        return TextColumn.hasTextName(named)
                && named.kind() == ValueKind.WORDS
                && (named.filled() == survey.rows() || survey.columns().size() == 2);
    }

    private static String readFrom(ColumnProfile text) {
        return "the text is read from " + quote(text.name()) + " (see --text-column)";
    }

    /** Names the other candidates if the label was chosen by an alternative name, or its values do not recur. */
    private void checkLabel(ColumnSurvey survey, ColumnProfile label) {
        boolean isExact = survey.column(column(Field.LABEL)).isPresent();
        if (request.given().contains(Field.LABEL) || label.distinct() < 2 || (isExact && label.rowsPerValue() > 1)) {
            return;
        }
        List<ColumnProfile> others = new ArrayList<>(survey.labelCandidates());
        others.remove(label);
        others.removeIf(other -> ColumnCandidates.isMetadata(other) || TextColumn.hasTextName(other));
        Stream.of(Field.TEXT, Field.ARTICLE, Field.PARAGRAPH, Field.SURE, Field.SITE)
                .flatMap(field -> survey.column(column(field)).stream())
                .forEach(others::remove);
        if (!others.isEmpty()) {
            notes.add("the label could also be in " + ColumnSurvey.names(others) + " (see --label-column)");
        }
    }

    private boolean lacksParagraphNumbers() {
        return has(file.head(), Field.ARTICLE) && !has(file.head(), Field.PARAGRAPH);
    }

    private boolean has(TableSource source, Field field) {
        return source.has(Map.of(Field.TEXT, column(Field.TEXT), field, column(field)));
    }

    private Map<Field, String> columns() {
        return request.with(changes);
    }

    private String column(Field field) {
        return columns().getOrDefault(field, field.usual());
    }

    /** Returns the columns to read instead of the requested ones. */
    public Map<Field, String> changes() {
        return Collections.unmodifiableMap(changes);
    }

    /** Returns those of the {@link #changes} that follow the model's training run. */
    public Map<Field, String> recorded() {
        return Collections.unmodifiableMap(recorded);
    }

    /** Returns what to tell the user about the other changes, and about columns that may be wrong. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns the column that is read instead of the one that the names select for the text. */
    Optional<String> replacement() {
        return replacement;
    }

    /** Returns whether no later row can change the text column. */
    boolean isFinal() {
        return isFinal;
    }

    /** Returns whether later rows of a stream are likely to change the text column. */
    boolean needsMoreRows() {
        return needsMoreRows;
    }

    String fileName() {
        return file.name();
    }

    /** Returns whether the text column is empty and has no substitute, so that it does not matter which one is read. */
    public boolean lacksTexts() {
        return lacksTexts;
    }
}
