package org.parasift.cli.internal.columns;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.parasift.io.internal.columns.ColumnCandidates;
import org.parasift.io.internal.columns.ColumnGuess;
import org.parasift.io.internal.columns.ColumnProfile;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Quoting;

/** Shows the user the columns among which to choose. */
record CandidateList(ColumnGuess guess) {
    private static final int SHOWN_COLUMNS = 30;
    private static final int SHOWN_LABELS = 4;
    private static final int TEXT_WIDTH = 45;
    private static final int LABEL_WIDTH = 30;

    /** Lists the candidates with some of their values. */
    List<String> describe() {
        List<String> lines = new ArrayList<>();
        List<ColumnProfile> texts = guess.texts();
        List<ColumnProfile> labels = guess.labels();
        list(lines, "The text can be in:", texts, CandidateList::someTexts);
        if (labels.isEmpty()) {
            List<ColumnProfile> others = guess.columns().stream()
                    .filter(column -> !texts.contains(column))
                    .toList();
            list(lines, "The other columns are:", others, CandidateList::someTexts);
            lines.add("No column looks like a label. If the file has none, add labels with 'parasift label'.");
        } else {
            list(lines, "The label can be in:", labels, CandidateList::commonestLabels);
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
        int width = first.stream()
                .mapToInt(column -> guess.shown(column).length())
                .max()
                .orElseThrow();
        for (ColumnProfile column : first) {
            lines.add("  " + guess.shown(column)
                    + " ".repeat(width - guess.shown(column).length() + 2) + values.apply(column));
        }
        if (first.size() < columns.size()) {
            lines.add(columns.stream()
                    .skip(first.size())
                    .map(guess::shown)
                    .collect(Collectors.joining(", ", "  and ", "")));
        }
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
                .map(value ->
                        shortened(value.getKey(), LABEL_WIDTH) + " (" + NumberFormats.grouped(value.getValue()) + ")")
                .collect(Collectors.joining(", ", "", more > 0 ? " and " + more + " more" : ""));
    }

    private static String shortened(String value, int width) {
        String line = value.replaceAll("\\s+", " ");
        boolean fits = line.codePointCount(0, line.length()) <= width;
        return Quoting.quote(fits ? line : line.substring(0, line.offsetByCodePoints(0, width)) + "…");
    }
}
