package org.parasift.cli.internal.columns;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.cli.output.Figures;
import org.parasift.io.internal.columns.ColumnCandidates;
import org.parasift.io.internal.columns.ColumnProfile;
import org.parasift.io.internal.columns.ColumnSurvey;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.train.corpus.InputException;
import org.parasift.train.io.Field;
import org.parasift.train.io.FieldNames;
import org.parasift.train.io.Suggestion;

/**
 * The candidates for the text and the label of a file that lacks one of the requested columns, the most likely first. A
 * requested column that exists is the only candidate.
 */
record ColumnChoice(ColumnSurvey survey, ReadingPlan plan, List<ColumnProfile> texts, List<ColumnProfile> labels) {
    private static final int SHOWN_COLUMNS = 30;
    private static final int SHOWN_LABELS = 4;
    private static final int TEXT_WIDTH = 45;
    private static final int LABEL_WIDTH = 30;

    /** Returns empty if the columns are not what keeps the file from being read. */
    static Optional<ColumnChoice> of(TableSource source, ReadingPlan plan) {
        ColumnSurvey survey = ColumnSurvey.of(source);
        Optional<ColumnProfile> text = survey.column(plan.column(Field.TEXT));
        Optional<ColumnProfile> label = survey.column(plan.column(Field.LABEL));
        boolean found = (text.isPresent() && label.isPresent())
                || source.has(Map.of(Field.TEXT, plan.column(Field.TEXT), Field.LABEL, plan.column(Field.LABEL)));
        if (survey.columns().size() < 2 || (found && (label.isPresent() || !hasConstantLabel(survey, plan)))) {
            return Optional.empty();
        }
        List<ColumnProfile> texts = new ArrayList<>(text.map(List::of).orElseGet(() -> survey.textCandidates()));
        List<ColumnProfile> labels = new ArrayList<>(label.map(List::of).orElseGet(() -> survey.labelCandidates()));
        label.ifPresent(texts::remove);
        if (texts.isEmpty()) {
            return Optional.empty();
        }
        labels.remove(texts.get(0));
        if (label.isEmpty()) {
            Stream.of(Field.ARTICLE, Field.PARAGRAPH, Field.SURE, Field.SITE)
                    .flatMap(field -> survey.column(plan.column(field)).stream())
                    .forEach(labels::remove);
        }
        if (labels.size() == 1) {
            texts.removeAll(labels);
        }
        return Optional.of(new ColumnChoice(survey, plan, texts, labels));
    }

    /** Returns whether the label was sought in a column such as {@code category} that has at most one value. */
    private static boolean hasConstantLabel(ColumnSurvey survey, ReadingPlan plan) {
        FieldNames names = new FieldNames(Map.of(Field.LABEL, plan.column(Field.LABEL)));
        return survey.columns().stream()
                .anyMatch(column -> column.distinct() < 2
                        && !names.find(List.of(column.name())).isEmpty());
    }

    /** Returns whether the first candidates can be used without asking. A column that the user named is never replaced. */
    boolean isCertain() {
        List<Field> missing = missing();
        return texts.size() == 1
                && labels.size() == 1
                && missing.stream().allMatch(field -> plan.column(field).equals(field.usual()))
                && (!missing.contains(Field.LABEL) || !ColumnCandidates.isMetadata(labels.get(0)));
    }

    private List<Field> missing() {
        return Stream.of(Field.TEXT, Field.LABEL)
                .filter(field -> survey.column(plan.column(field)).isEmpty())
                .toList();
    }

    /** Returns the first candidates, or no columns if none can be the label. */
    Map<Field, String> best() {
        return labels.isEmpty()
                ? Map.of()
                : new EnumMap<>(Map.of(Field.TEXT, best(Field.TEXT, texts), Field.LABEL, best(Field.LABEL, labels)));
    }

    private String best(Field field, List<ColumnProfile> candidates) {
        List<String> names = candidates.stream().map(ColumnProfile::name).toList();
        boolean named = !plan.column(field).equals(field.usual());
        return (named ? Suggestion.of(plan.column(field), names) : Optional.<String>empty()).orElse(names.get(0));
    }

    /** Says which columns a {@linkplain #isCertain certain} choice uses. */
    String notice() {
        return (survey.hasHeader() ? "" : "no header; ") + "the text is read from " + shown(texts.get(0))
                + " and the label from " + shown(labels.get(0))
                + ", the only columns that fit (see --text-column and --label-column)";
    }

    /** Says which of the requested columns the file lacks. */
    String problem() {
        String names = missing().stream()
                .map(field -> InputException.quote(plan.column(field)))
                .collect(Collectors.joining(" or "));
        String options = missing().stream().map(ModelColumns::optionName).collect(Collectors.joining(" and "));
        return survey.hasHeader()
                ? "no column " + names + " (select another with " + options + ")"
                : "no header with a column " + names + " (for a table without a header, give column numbers with "
                        + options + ")";
    }

    /** Lists the candidates with some of their values. */
    List<String> describe() {
        List<String> lines = new ArrayList<>();
        list(lines, "The text can be in:", texts, ColumnChoice::someTexts);
        if (labels.isEmpty()) {
            List<ColumnProfile> others = survey.columns().stream()
                    .filter(column -> !texts.contains(column))
                    .toList();
            list(lines, "The other columns are:", others, ColumnChoice::someTexts);
            lines.add("No column looks like a label. If the file has none, add labels with 'parasift label'.");
        } else {
            list(lines, "The label can be in:", labels, ColumnChoice::commonestLabels);
            if (labels.stream().allMatch(ColumnCandidates::isMetadata)) {
                lines.add("If the file has no labels, add them with 'parasift label'.");
            }
        }
        return lines;
    }

    private void list(
            List<String> lines, String heading, List<ColumnProfile> columns, Function<ColumnProfile, String> values) {
        if (columns.isEmpty()) {
            return;
        }
        lines.add(heading);
        List<ColumnProfile> first = columns.stream().limit(SHOWN_COLUMNS).toList();
        int width =
                first.stream().mapToInt(column -> shown(column).length()).max().orElseThrow();
        for (ColumnProfile column : first) {
            lines.add("  " + shown(column) + " ".repeat(width - shown(column).length() + 2) + values.apply(column));
        }
        if (first.size() < columns.size()) {
            lines.add(columns.stream()
                    .skip(first.size())
                    .map(this::shown)
                    .collect(Collectors.joining(", ", "  and ", "")));
        }
    }

    private String shown(ColumnProfile column) {
        return survey.hasHeader() ? InputException.quote(column.name()) : "column " + column.name();
    }

    private static String someTexts(ColumnProfile column) {
        return column.values().stream()
                .limit(2)
                .map(value -> shortened(value.getKey(), TEXT_WIDTH))
                .collect(Collectors.joining(", "));
    }

    private static String commonestLabels(ColumnProfile column) {
        int more = column.distinct() - SHOWN_LABELS;
        return column.values().stream()
                .limit(SHOWN_LABELS)
                .map(value -> shortened(value.getKey(), LABEL_WIDTH) + " (" + Figures.grouped(value.getValue()) + ")")
                .collect(Collectors.joining(", ", "", more > 0 ? " and " + more + " more" : ""));
    }

    private static String shortened(String value, int width) {
        String line = value.replaceAll("\\s+", " ");
        boolean fits = line.codePointCount(0, line.length()) <= width;
        return InputException.quote(fits ? line : line.substring(0, line.offsetByCodePoints(0, width)) + "…");
    }
}
