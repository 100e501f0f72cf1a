package org.parasift.cli.command.training;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.cli.output.ScoreTable;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Scores;

/**
 * Formats the scores and the strongest words of each label, or of the most frequent ones.
 *
 * @param head the headings of the label and of its figures
 * @param averages the line below the table
 * @param words gives the strongest words of a label
 */
record LabelRows(List<String> head, List<Row> rows, String averages, Function<String, List<String>> words) {
    private static final int LABEL_WIDTH = 28;
    private static final int MOST_WORDS = 8;
    private static final String GAP = "  ";

    /** A label, its number of rows, and its cells. */
    record Row(String label, long support, List<String> figures) {
        static Row of(String label, double precision, double recall, double f1, long support) {
            List<String> figures = List.of(
                    NumberFormats.score(precision),
                    NumberFormats.score(recall),
                    NumberFormats.score(f1),
                    Long.toString(support));
            return new Row(label, support, figures);
        }
    }

    /** Creates the table of a model that gives each row one label. {@code f1} is the heading of that score. */
    static LabelRows of(Scores scores, String f1, Function<String, List<String>> words) {
        List<Row> rows = new ArrayList<>();
        scores.perLabel()
                .forEach((label, of) -> rows.add(Row.of(label, of.precision(), of.recall(), of.f1(), of.support())));
        String averages = "accuracy "
                + ScoreTable.withInterval(scores.accuracy(), scores.intervals().get("accuracy")) + ", macro F1 "
                + ScoreTable.withInterval(scores.macroF1(), scores.intervals().get("macroF1"));
        return new LabelRows(List.of("label", "precision", "recall", f1, "rows"), rows, averages, words);
    }

    static LabelRows of(MultiLabelScores scores, Function<String, List<String>> words) {
        List<Row> rows = new ArrayList<>();
        scores.perLabel()
                .forEach((label, of) -> rows.add(Row.of(label, of.precision(), of.recall(), of.f1(), of.actual())));
        String averages = "micro F1 " + NumberFormats.score(scores.microF1())
                + ", macro F1 " + NumberFormats.score(scores.macroF1())
                + ", all labels right " + NumberFormats.score(scores.subsetAccuracy());
        return new LabelRows(List.of("label", "precision", "recall", "F1", "texts"), rows, averages, words);
    }

    /** Returns the table between blank lines, with at most so many lines for the labels. */
    List<String> lines(int limit) {
        List<Row> listed = mostFrequent(rows.size() <= limit ? limit : limit - 1);
        List<List<String>> cells = new ArrayList<>(List.of(head));
        for (Row row : listed) {
            cells.add(new ArrayList<>(row.figures));
            cells.getLast().addFirst(TerminalText.cutMiddle(row.label, LABEL_WIDTH));
        }
        List<String> lines = aligned(cells);
        addWords(lines, listed);
        if (listed.size() < rows.size()) {
            lines.add("and " + NumberFormats.count(rows.size() - listed.size(), "other label")
                    + " with at most as many rows; the metrics file has all");
        }
        if (!averages.isEmpty()) {
            lines.add(averages);
        }
        lines.addFirst("");
        lines.add("");
        return lines;
    }

    /** Keeps the order of the rows. */
    private List<Row> mostFrequent(int count) {
        Set<Row> frequent = rows.stream()
                .sorted(Comparator.comparingLong(Row::support).reversed())
                .limit(count)
                .collect(Collectors.toSet());
        return rows.stream().filter(frequent::contains).toList();
    }

    private static List<String> aligned(List<List<String>> cells) {
        int[] widths = IntStream.range(0, cells.getFirst().size())
                .map(column -> cells.stream()
                        .mapToInt(row -> TerminalText.width(row.get(column)))
                        .max()
                        .orElse(0))
                .toArray();
        List<String> lines = new ArrayList<>();
        for (List<String> row : cells) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                String padding = " ".repeat(widths[column] - TerminalText.width(row.get(column)));
                line.append(column == 0 ? row.get(column) + padding : GAP + padding + row.get(column));
            }
            lines.add(line.toString());
        }
        return lines;
    }

    private void addWords(List<String> lines, List<Row> listed) {
        String heading = lines.getFirst();
        int room = Screen.WIDTH - TerminalText.width(heading + GAP);
        for (int i = 0; i < listed.size(); i++) {
            List<String> strongest =
                    words.apply(listed.get(i).label).stream().limit(MOST_WORDS).toList();
            if (!strongest.isEmpty()) {
                lines.set(0, heading + GAP + "strongest words");
                lines.set(i + 1, lines.get(i + 1) + GAP + TerminalText.first(strongest, ", ", room));
            }
        }
    }
}
