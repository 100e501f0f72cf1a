package org.parasift.io.internal.columns;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.Suggestion;

/**
 * The candidates for the text and the label of a file in which one of the requested columns is missing or empty, the most
 * likely first. A requested column whose values fit is the only candidate.
 */
public final class ColumnGuess {
    private static final List<Field> REQUIRED = List.of(Field.TEXT, Field.LABEL);

    private final ColumnSurvey survey;
    private final Map<Field, String> requested;
    private final List<ColumnProfile> texts;
    private final List<ColumnProfile> labels;

    private ColumnGuess(ColumnSurvey survey, Map<Field, String> requested) {
        this.survey = survey;
        this.requested = requested;
        Optional<ColumnProfile> label = filled(Field.LABEL);
        texts = new ArrayList<>(filled(Field.TEXT)
                .filter(text -> text.holdsTexts()
                        || isGiven(Field.TEXT)
                        || survey.textCandidates().isEmpty())
                .map(List::of)
                .orElseGet(survey::textCandidates));
        labels = new ArrayList<>(label.map(List::of).orElseGet(survey::labelCandidates));
        label.ifPresent(texts::remove);
        texts.stream().findFirst().ifPresent(labels::remove);
        if (label.isEmpty()) {
            Stream.of(Field.ARTICLE, Field.PARAGRAPH, Field.SURE, Field.SITE)
                    .flatMap(field -> named(field).stream())
                    .forEach(labels::remove);
        }
        if (labels.size() == 1) {
            texts.removeAll(labels);
        }
    }

    /** Examines a file that could not be read. Returns empty if its columns are not the reason. */
    public static Optional<ColumnGuess> of(TableSource source, Map<Field, String> requested) {
        ColumnSurvey survey = ColumnSurvey.ofAnyColumns(source, _ -> false);
        ColumnGuess guess = new ColumnGuess(survey, requested);
        return Optional.of(guess).filter(any -> survey.columns().size() > 1 && guess.explainsFailure(source));
    }

    private boolean explainsFailure(TableSource source) {
        if (empty(Field.TEXT).isPresent()) {
            return true;
        }
        if (empty(Field.LABEL).isPresent() && named(Field.LABEL).isPresent()) {
            return !texts.isEmpty() && !labels.stream().allMatch(ColumnCandidates::isMetadata);
        }
        boolean found =
                missing().isEmpty() || source.has(Map.of(Field.TEXT, name(Field.TEXT), Field.LABEL, name(Field.LABEL)));
        return !texts.isEmpty() && (!found || (named(Field.LABEL).isEmpty() && hasConstantLabel()));
    }

    /** Returns whether the label was sought in a column such as {@code category} that has at most one value. */
    private boolean hasConstantLabel() {
        FieldNames names = new FieldNames(Map.of(Field.LABEL, name(Field.LABEL)));
        return survey.columns().stream()
                .anyMatch(column -> column.distinct() < 2
                        && !names.find(List.of(column.name())).isEmpty());
    }

    private String name(Field field) {
        return requested.getOrDefault(field, field.usual());
    }

    private boolean isGiven(Field field) {
        return !name(field).equals(field.usual());
    }

    private Optional<ColumnProfile> named(Field field) {
        return survey.column(name(field));
    }

    private Optional<ColumnProfile> filled(Field field) {
        return named(field).filter(column -> column.filled() > 0);
    }

    /** Returns the column from which a field is read, if it has no values. */
    private Optional<ColumnProfile> empty(Field field) {
        return (field == Field.TEXT ? survey.find(field, requested) : named(field))
                .filter(column -> column.filled() == 0);
    }

    private List<Field> missing() {
        return REQUIRED.stream().filter(field -> named(field).isEmpty()).toList();
    }

    /**
     * Returns whether the first candidates can be used without asking. A column that the user named is never replaced, nor
     * is an empty one, which may yet have to be filled.
     */
    public boolean isCertain() {
        List<Field> missing = missing();
        return texts.size() == 1
                && labels.size() == 1
                && REQUIRED.stream().allMatch(field -> empty(field).isEmpty())
                && missing.stream().noneMatch(this::isGiven)
                && (!missing.contains(Field.LABEL) || !ColumnCandidates.isMetadata(labels.getFirst()));
    }

    /** Returns the first candidates, or no columns if none can be the text or the label. */
    public Map<Field, String> best() {
        return texts.isEmpty() || labels.isEmpty()
                ? Map.of()
                : new EnumMap<>(Map.of(Field.TEXT, best(Field.TEXT, texts), Field.LABEL, best(Field.LABEL, labels)));
    }

    private String best(Field field, List<ColumnProfile> candidates) {
        List<String> names = candidates.stream().map(ColumnProfile::name).toList();
        return (isGiven(field) ? Suggestion.of(name(field), names) : Optional.<String>empty()).orElse(names.getFirst());
    }

    /** Says which columns a {@linkplain #isCertain certain} guess uses. */
    public Problem notice() {
        String cause = (survey.hasHeader() ? "" : "no header; ") + "the text is read from " + shown(texts.getFirst())
                + (texts.getFirst().holdsTexts()
                        ? ""
                        : ", which " + texts.getFirst().contents().phrase + ",")
                + " and the label from " + shown(labels.getFirst())
                + ", the only columns that fit";
        return Problem.of(cause).see(Setting.TEXT_COLUMN, Setting.LABEL_COLUMN);
    }

    /** Says which of the requested columns is empty or missing, and which settings select others. */
    public Problem problem() {
        List<Field> empty =
                REQUIRED.stream().filter(field -> empty(field).isPresent()).toList();
        Setting[] settings = (empty.isEmpty() ? missing() : empty)
                .stream().map(Field::setting).toArray(Setting[]::new);
        String action = empty.isEmpty() && !survey.hasHeader()
                ? "for a table without a header, give column numbers with "
                : "select another with ";
        return Problem.of(finding()).withRemedy(Phrase.of(action).plus(Phrase.list(settings)));
    }

    /** Says which of the requested columns is empty or missing. */
    public String finding() {
        List<String> empty = REQUIRED.stream()
                .flatMap(field -> empty(field).stream())
                .map(column -> "column " + quote(column.name()) + " is empty")
                .toList();
        String names = missing().stream().map(field -> quote(name(field))).collect(Collectors.joining(" or "));
        if (!empty.isEmpty()) {
            return String.join(" and ", empty);
        }
        return (survey.hasHeader() ? "no column " : "no header with a column ") + names;
    }

    /** Names the candidates in one phrase, such as {@code the text in 'quote' and the label in 'topic' or 'tone'}. */
    public String candidates() {
        return "the text in " + (texts.isEmpty() ? "a column of words" : ColumnSurvey.names(texts))
                + " and the label in "
                + (labels.isEmpty() ? "a column of recurring values" : ColumnSurvey.names(labels));
    }

    /** Returns a column's name or number for a message. */
    public String shown(ColumnProfile column) {
        return survey.hasHeader() ? quote(column.name()) : "column " + column.name();
    }

    /** Returns all columns of the file. */
    public List<ColumnProfile> columns() {
        return survey.columns();
    }

    public List<ColumnProfile> texts() {
        return List.copyOf(texts);
    }

    public List<ColumnProfile> labels() {
        return List.copyOf(labels);
    }
}
