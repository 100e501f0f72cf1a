package org.parasift.io.internal.columns;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;

/**
 * The columns of one file. The user's options come first, then the columns of a model's training run, then the default names and
 * their alternatives. The values overrule all but the options. Labelled data is examined to its end, because it may be sorted.
 *
 * @param changes the columns to read instead of the requested ones
 * @param notes what to tell the user about them, and about columns that may be wrong
 */
public record ColumnChoice(Map<Field, String> changes, List<Problem> notes, Evidence evidence) {
    static final ColumnChoice NONE = new ColumnChoice(Map.of(), List.of());

    /** The number of labelled rows that show whether the names are right. Of other input, the first row does. */
    private static final int PLAIN_ROWS = 50;

    /** What the values say about the text column. */
    public enum Evidence {
        /** The names are right, and no later row can change that. */
        PLAIN,
        /** Another column is read than the one that the names select. */
        REPLACED,
        /** Later rows of a stream are likely to call for another column. */
        DOUBTFUL,
        /** The column is empty and has no substitute. */
        EMPTY,
        NONE
    }

    ColumnChoice(Map<Field, String> changes, List<Problem> notes) {
        this(changes, notes, Evidence.NONE);
    }

    /** Examines a file. If it is unreadable or lacks a column, nothing changes, and reading it reports why. */
    public static ColumnChoice of(TableSource file, ColumnRequest request) {
        return new Chooser(file, request, false).choose();
    }

    /** Examines only the first row of a stream, because the result must not depend on how many have arrived. */
    static ColumnChoice ofFirstRow(TableSource start, ColumnRequest request) {
        return new Chooser(start, request, true).choose();
    }

    /** Returns whether it does not matter which column is read. */
    boolean isIndifferent() {
        return evidence == Evidence.EMPTY && changes.isEmpty();
    }

    /** Returns the column that is read instead of the one that the names select for the text. */
    Optional<String> replacement() {
        return Optional.ofNullable(evidence == Evidence.REPLACED ? changes.get(Field.TEXT) : null);
    }

    /** Returns the options with the changes, as if the user had named these columns. */
    ReadSettings applyTo(ReadSettings requested) {
        ReadSettings options = requested;
        for (Map.Entry<Field, String> change : changes.entrySet()) {
            options = switch (change.getKey()) {
                case TEXT -> options.withText(change.getValue());
                case ARTICLE -> options.withArticle(change.getValue());
                case PARAGRAPH -> options.withParagraph(change.getValue());
                case TEASER -> options.withTeaser(change.getValue());
                default -> options;
            };
        }
        return options;
    }

    private static final class Chooser {
        private final TableSource file;
        private final ColumnRequest request;
        private final boolean isFirstRow;
        private final Map<Field, String> recorded;
        private final Map<Field, String> changes;
        private final List<Problem> notes = new ArrayList<>();

        Chooser(TableSource file, ColumnRequest request, boolean isFirstRow) {
            this.file = file;
            this.request = request;
            this.isFirstRow = isFirstRow;
            this.recorded = RecordedColumns.in(file, request);
            this.changes = new EnumMap<>(recorded);
        }

        ColumnChoice choose() {
            boolean hasRecords = request.isLabelled() || file.hasRecords(column(Field.TEXT));
            Evidence evidence = hasRecords ? examine() : Evidence.NONE;
            if (hasRecords && request.asksForArticles() && has(Field.ARTICLE) && !has(Field.PARAGRAPH)) {
                changes.put(Field.PARAGRAPH, "");
            }
            String label = request.sought().get(Field.LABEL);
            if (label != null && !recorded.containsKey(Field.LABEL)) {
                notes.addFirst(Problem.of(
                        "the model was trained on the labels in column " + quote(label) + ", which this file lacks"));
            }
            if (!recorded.isEmpty()) {
                List<Phrase> settings = recorded.entrySet().stream()
                        .map(column -> Phrase.naming(column.getKey().setting(), column.getValue()))
                        .toList();
                notes.addFirst(Problem.of(
                        Phrase.of("read like the model's training data, with ").plus(Phrase.together(settings))));
            }
            return new ColumnChoice(changes, notes, evidence);
        }

        private Evidence examine() {
            boolean labelled = request.isLabelled();
            ColumnSurvey survey = ColumnSurvey.of(
                    file, columns(), rows -> isFirstRow || isPlain(rows) || (!labelled && rows.isFullSample()));
            Optional<ColumnProfile> named = survey.find(Field.TEXT, columns());
            if (isPlain(survey)) {
                return Evidence.PLAIN;
            }
            Optional<ColumnProfile> label = survey.find(Field.LABEL, columns());
            if (named.isEmpty() || (labelled && label.isEmpty() && !has(Field.LABEL))) {
                return Evidence.NONE; // reading fails, and leads to a ColumnGuess
            }
            // Where a field is empty, the reader itself may find the page in another format.
            boolean isFound = !named.get().holdsTexts() && file.yieldsProse(columns());
            Evidence evidence = isFound ? Evidence.NONE : chooseText(survey, named.get());
            label.ifPresent(column -> checkLabel(survey, column));
            return evidence;
        }

        /** Returns whether the first rows have sentences and labels under exact names, and nothing that rivals them. */
        private boolean isPlain(ColumnSurvey first) {
            if (first.rows() != (request.isLabelled() ? PLAIN_ROWS : 1) || recorded.containsKey(Field.TEXT)) {
                return false;
            }
            Optional<ColumnProfile> text = first.column(column(Field.TEXT))
                    .filter(column -> column.filled() == first.rows() && column.isProse());
            // Among thousands of labels none recurs so soon, but a table of two columns leaves no choice.
            return text.isPresent()
                    && (request.isLabelled()
                            ? first.column(column(Field.LABEL))
                                    .filter(label -> label.isCategorical()
                                            || first.columns().size() == 2)
                                    .isPresent()
                            : new TextColumn(first, text.get(), request, false)
                                    .wholes()
                                    .isEmpty());
        }

        private Evidence chooseText(ColumnSurvey survey, ColumnProfile named) {
            TextColumn text = new TextColumn(survey, named, request, recorded.containsKey(Field.TEXT));
            Optional<TextColumn.Replacement> better = text.replacement();
            if (better.isPresent() && (!isFirstRow || better.get().isEvidentAtOnce())) {
                recorded.remove(Field.TEXT);
                changes.put(Field.TEXT, better.get().column().name());
                if (better.get().isOfTeaser()) {
                    changes.put(Field.TEASER, named.name());
                }
                notes.add(better.get().note());
                return Evidence.REPLACED;
            }
            boolean isEmpty = named.contents() == ColumnProfile.Contents.NOTHING;
            if (request.isLabelled() && isEmpty) {
                return Evidence.EMPTY; // the error says so
            }
            if (recorded.containsKey(Field.TEXT)
                    && survey.find(Field.TEXT, request.columns()).equals(Optional.of(named))
                    && file.hasRecords(Field.TEXT.usual())) {
                // The default name finds it too, and still allows records that have the text in another field.
                recorded.remove(Field.TEXT);
                changes.remove(Field.TEXT);
            } else if (text.isWorthRecording()) {
                changes.put(Field.TEXT, named.name());
                notes.add(Problem.of("the text is read from " + quote(named.name()))
                        .see(Setting.TEXT_COLUMN));
            }
            text.warning().ifPresent(notes::add);
            boolean isDoubtful = isFirstRow && (better.isPresent() || text.isDoubtful());
            return isDoubtful ? Evidence.DOUBTFUL : isEmpty ? Evidence.EMPTY : Evidence.NONE;
        }

        /** Names the other candidates if the label was chosen by an alternative name, or its values do not recur. */
        private void checkLabel(ColumnSurvey survey, ColumnProfile label) {
            boolean isExact = survey.column(column(Field.LABEL)).isPresent();
            if (request.given().contains(Field.LABEL)
                    || label.distinct() < 2
                    || (isExact && label.rowsPerValue() > 1)) {
                return;
            }
            List<ColumnProfile> others = new ArrayList<>(survey.labelCandidates());
            others.remove(label);
            others.removeIf(other -> ColumnCandidates.isMetadata(other) || TextColumn.hasTextName(other));
            Stream.of(Field.TEXT, Field.ARTICLE, Field.PARAGRAPH, Field.SURE, Field.SITE)
                    .flatMap(field -> survey.column(column(field)).stream())
                    .forEach(others::remove);
            if (!others.isEmpty()) {
                notes.add(Problem.of("the label could also be in " + ColumnSurvey.names(others))
                        .see(Setting.LABEL_COLUMN));
            }
        }

        private boolean has(Field field) {
            return file.has(Map.of(Field.TEXT, column(Field.TEXT), field, column(field)));
        }

        private Map<Field, String> columns() {
            return request.with(changes);
        }

        private String column(Field field) {
            return columns().getOrDefault(field, field.usual());
        }
    }
}
