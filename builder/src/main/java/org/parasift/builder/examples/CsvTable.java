package org.parasift.builder.examples;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.table.TableReader;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.text.Hashes;

/** Reads a small table without texts into memory. A malformed row is an error. */
final class CsvTable {
    private CsvTable() {}

    /**
     * Passes each record of a file to {@code rows}, which may reject it with a {@link MalformedDataException}.
     *
     * @return the file's SHA-256 hash
     * @throws InputException if one of the {@code columns} is missing or a row has the wrong number of values
     */
    static String read(Path file, Map<Field, String> columns, Consumer<DataRecord> rows) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        RecordOptions options =
                new RecordOptions(file.toString(), new FieldNames(columns), Optional.empty(), false, Integer.MAX_VALUE);
        try (TableReader reader = new TableReader(new ByteArrayInputStream(bytes), options)) {
            for (Map.Entry<Field, String> column : columns.entrySet()) {
                if (!reader.has(column.getKey())) {
                    throw new MalformedDataException(
                            1, "no column " + column.getValue(), "the columns " + String.join(", ", columns.values()));
                }
            }
            for (DataRecord record = reader.next(); record != null; record = reader.next()) {
                if (record.problem().isPresent()) {
                    throw new MalformedDataException(
                            record.line(), record.problem().get());
                }
                rows.accept(record);
            }
        } catch (MalformedDataException e) {
            throw new InputException(file.toString(), e.line(), String.valueOf(e.getMessage()), e);
        }
        return Hashes.sha256(bytes);
    }
}
