package org.parasift.builder.data;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.stream.Resources;
import org.parasift.io.internal.table.TableReader;
import org.parasift.train.corpus.InputException;

/** Reads the list of the built-in model's training files. Its sources, revisions and licences are for people only. */
final class DataManifest {
    static final String FILE = "training-data.csv";

    private static final FieldNames COLUMNS =
            new FieldNames(Map.of(Field.KIND, "folder", Field.ID, "file", Field.TEXT, "sha256"));

    /**
     * A training file.
     *
     * @param folder {@code data} or {@code labels}
     * @param file its path within that folder
     */
    record Entry(String folder, String file, String sha256) {}

    private DataManifest() {}

    static List<Entry> read() throws IOException {

        byte[] bytes = Resources.text(DataManifest.class, FILE).getBytes(StandardCharsets.UTF_8);
        RecordOptions options = new RecordOptions(FILE, COLUMNS, Optional.empty(), false, Integer.MAX_VALUE);
        List<Entry> entries = new ArrayList<>();
        try (TableReader reader = new TableReader(new ByteArrayInputStream(bytes), options)) {
            for (DataRecord row = reader.next(); row != null; row = reader.next()) {
                if (row.problem().isPresent()) {
                    throw new InputException(
                            FILE, row.line(), row.problem().get().toString(), "one value per column");
                }
                entries.add(new Entry(row.text(Field.KIND), row.text(Field.ID), row.text(Field.TEXT)));
            }
        }
        return entries;
    }
}
