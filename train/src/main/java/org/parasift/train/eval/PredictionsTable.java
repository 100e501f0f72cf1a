package org.parasift.train.eval;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.predictions.RowFile;
import org.parasift.io.internal.predictions.RowFile.Cell;
import org.parasift.io.internal.predictions.RowFile.Column;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.write.PredictedRows;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.data.ColumnFeatures;
import org.parasift.train.internal.data.RowIds;
import org.parasift.train.internal.text.SeveralLabels;

/**
 * Lays out held-out predictions as a table that training reads like the data that they came from.
 *
 * @param scored the rows, in the order to write
 */
record PredictionsTable(Corpus corpus, List<HeldOutRow> scored, LabelCells cells) {
    /** Formats the labels of a row, and their probabilities. */
    sealed interface LabelCells {
        Cell labels(List<String> labels);

        Cell probabilities(List<Double> probabilities);
    }

    /** One label, or none for a paragraph that is only context. */
    record OneLabel() implements LabelCells {
        @Override
        public Cell labels(List<String> labels) {
            return labels.isEmpty() ? Cell.MISSING : Cell.of(labels.getFirst());
        }

        @Override
        public Cell probabilities(List<Double> probabilities) {
            return probabilities.isEmpty()
                    ? Cell.MISSING
                    : new Cell(
                            NumberFormats.probability(probabilities.getFirst()),
                            NumberFormats.precise(probabilities.getFirst()));
        }
    }

    /** Any number of labels. A table has them in JSON's syntax too if they cannot be split at the separator. */
    record LabelList(String separator) implements LabelCells {
        @Override
        public Cell labels(List<String> labels) {
            String joined = String.join(separator, labels);
            String list = labels.stream().map(JsonObject::quote).toList().toString();
            return new Cell(SeveralLabels.split(joined, separator).equals(Set.copyOf(labels)) ? joined : list, list);
        }

        @Override
        public Cell probabilities(List<Double> probabilities) {
            return new Cell(
                    probabilities.stream().map(NumberFormats::probability).collect(Collectors.joining(separator)),
                    probabilities.stream().map(NumberFormats::precise).toList().toString());
        }
    }

    void write(Path file, InputPermissions readers) throws IOException {
        List<HeldOutRow> rows = Stream.concat(scored.stream(), context()).toList();
        RowFile.write(file, readers, columns(rows), rows);
    }

    /** Returns the paragraphs that are not scored, without which the others would get new neighbours. */
    private Stream<HeldOutRow> context() {
        if (corpus.standalone()) {
            return Stream.empty();
        }
        Set<String> articles =
                scored.stream().map(row -> row.example().article().id()).collect(Collectors.toSet());
        RowIds ids = new RowIds(corpus);
        return corpus.examples().stream()
                .filter(row ->
                        !row.isCounted() && articles.contains(row.article().id()))
                .map(row -> new HeldOutRow(
                        ids.of(row),
                        row,
                        row.label().isEmpty() ? List.of() : List.of(row.label()),
                        List.of(),
                        List.of(),
                        0));
    }

    private List<Column<HeldOutRow>> columns(List<HeldOutRow> rows) {
        List<Column<HeldOutRow>> columns = new ArrayList<>(List.of(
                new Column<>("id", row -> Cell.of(row.id())),
                new Column<>("text", row -> Cell.of(row.text())),
                new Column<>("label", row -> cells.labels(row.labels())),
                new Column<>(PredictedRows.LABEL, row -> cells.labels(row.predicted())),
                new Column<>(PredictedRows.PROBABILITY, row -> cells.probabilities(row.probabilities()))));
        if (!corpus.standalone()) {
            columns.add(new Column<>(
                    "article", row -> Cell.of(row.example().article().id())));
            columns.add(new Column<>("paragraph", row -> Cell.of(row.example().paragraph())));
        } else if (rows.stream().anyMatch(PredictionsTable::isGroupedByArticle)) {
            add(columns, "article_id", row -> row.metadata().group());
        }
        for (String name : ColumnFeatures.names(corpus)) {
            if (name.equalsIgnoreCase("text") || name.equalsIgnoreCase("label")) {
                throw new InputException(
                        corpus.file(),
                        0,
                        "a feature column named '" + name + "', like a column of the predictions",
                        "another name");
            }
            add(columns, name, row -> row.metadata().columns().getOrDefault(name, ""));
        }
        addIfUsed(columns, rows, "kind", Example::kind);
        addIfUsed(columns, rows, "sure", PredictionsTable::sure);
        addIfUsed(columns, rows, "site", Example::site);
        addIfUsed(columns, rows, "title", row -> row.metadata().title());
        return columns;
    }

    private static void addIfUsed(
            List<Column<HeldOutRow>> columns, List<HeldOutRow> rows, String name, Function<Example, String> value) {
        if (rows.stream().anyMatch(row -> !value.apply(row.example()).isEmpty())) {
            add(columns, name, value);
        }
    }

    /** A feature column may have the name of another one, such as {@code site}, and is then written once. */
    private static void add(List<Column<HeldOutRow>> columns, String name, Function<Example, String> value) {
        if (columns.stream().noneMatch(column -> column.name().equalsIgnoreCase(name))) {
            columns.add(new Column<>(name, row -> Cell.of(value.apply(row.example()))));
        }
    }

    /** Returns whether a text must stay in one fold with others, for another reason than sharing their id. */
    private static boolean isGroupedByArticle(HeldOutRow row) {
        Example.Metadata metadata = row.example().metadata();
        return !metadata.group().isEmpty() && !metadata.group().equals(row.id());
    }

    /** A blank cell means yes. A paragraph without a label gets one too, so that it counts once it is labelled. */
    private static String sure(Example row) {
        return row.sure() == Sure.YES || row.label().isEmpty()
                ? ""
                : row.sure().name().toLowerCase(Locale.ROOT);
    }
}
