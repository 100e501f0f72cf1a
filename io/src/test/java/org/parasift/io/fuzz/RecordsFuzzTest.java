package org.parasift.io.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.io.InputStream;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.parasift.train.io.DataReader;
import org.parasift.train.io.DataReaders;
import org.parasift.train.io.DataRecord;
import org.parasift.train.io.Field;
import org.parasift.train.io.FieldNames;
import org.parasift.train.io.MalformedDataException;
import org.parasift.train.io.RecordOptions;

/** Each labelled record is read or rejected, regardless of how the stream is chunked. */
class RecordsFuzzTest {
    private static final int LARGEST = 300;

    @FuzzTest
    void table(byte[] bytes) throws IOException {
        check(bytes, false);
    }

    @FuzzTest
    void json(byte[] bytes) throws IOException {
        check(bytes, true);
    }

    private static void check(byte[] bytes, boolean json) throws IOException {
        boolean lenient = bytes.length % 2 == 0;
        String whole = read(new java.io.ByteArrayInputStream(bytes), json, lenient, bytes.length);
        String pieces = read(Pieces.of(bytes, 1 + bytes.length % 7), json, lenient, bytes.length);
        if (!whole.equals(pieces)) {
            throw new AssertionError("at once:\n" + whole + "\nin pieces:\n" + pieces);
        }
    }

    private static String read(InputStream in, boolean json, boolean lenient, int size) throws IOException {
        Map<Field, String> names = new EnumMap<>(Field.class);
        for (Field field : new Field[] {Field.TEXT, Field.LABEL, Field.ID}) {
            names.put(field, field.usual());
        }
        RecordOptions options = new RecordOptions("x", new FieldNames(names), Optional.empty(), lenient, LARGEST);
        StringBuilder all = new StringBuilder();
        int records = 0;
        try (DataReader reader = DataReaders.open(in, options, Optional.of(json))) {
            for (DataRecord record = reader.next(); record != null; record = reader.next()) {
                all.append(record).append('\n');
                if (++records > size) {
                    throw new AssertionError(records + " records of " + size + " bytes");
                }
            }
            all.append(reader.notices().lines()).append(reader.replaced());
        } catch (MalformedDataException e) {
            all.append(e.getMessage());
        }
        return all.toString();
    }
}
