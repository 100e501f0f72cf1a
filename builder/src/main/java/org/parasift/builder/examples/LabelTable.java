package org.parasift.builder.examples;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sure;

/**
 * Labels stored apart from their texts: the rows, in order, and the SHA-256 hash of a CSV file with the columns {@code
 * article}, {@code paragraph}, {@code label}, {@code kind} and {@code sure}.
 */
public record LabelTable(List<Row> rows, String hash) {
    private static final Map<Field, String> COLUMNS = new EnumMap<>(Map.of(
            Field.ARTICLE, "article",
            Field.PARAGRAPH, "paragraph",
            Field.LABEL, "label",
            Field.KIND, "kind",
            Field.SURE, "sure"));

    /** One label; the components match those of {@link Example}. */
    public record Row(String article, int paragraph, String label, String kind, Sure sure, long line) {}

    public LabelTable {
        rows = List.copyOf(rows);
    }

    /** Reads a file. Throws {@link InputException} for a missing column, invalid value or repeated paragraph. */
    public static LabelTable read(Path file) throws IOException {
        List<Row> rows = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        String hash = CsvTable.read(file, COLUMNS, record -> {
            Row row = row(record);
            if (!seen.add(row.article() + " " + row.paragraph())) {
                throw new MalformedDataException(
                        record.line(),
                        "paragraph " + row.paragraph() + " of " + row.article() + " a second time",
                        "each paragraph once");
            }
            rows.add(row);
        });
        return new LabelTable(rows, hash);
    }

    private static Row row(DataRecord record) {
        long line = record.line();
        String sure = record.text(Field.SURE);
        Sure known = Stream.of(Sure.values())
                .filter(one -> one.name().equalsIgnoreCase(sure))
                .findFirst()
                .orElseThrow(() -> new MalformedDataException(line, "sure " + quote(sure), "yes, mixed or no"));
        String paragraph = record.text(Field.PARAGRAPH);
        if (!paragraph.matches("[0-9]{1,9}")) {
            throw new MalformedDataException(line, "paragraph " + quote(paragraph), "a number counted from 0");
        }
        String label = record.text(Field.LABEL);
        if (label.isEmpty() && known != Sure.NO) {
            throw new MalformedDataException(line, "no label", "one, or sure = no");
        }
        return new Row(
                record.text(Field.ARTICLE), Integer.parseInt(paragraph), label, record.text(Field.KIND), known, line);
    }
}
