package org.parasift.io.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.stream.MalformedDataException;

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
        String whole = read(new java.io.ByteArrayInputStream(bytes), json, lenient, bytes);
        String pieces = read(Pieces.of(bytes, 1 + bytes.length % 7), json, lenient, bytes);
        if (!whole.equals(pieces)) {
            throw new AssertionError("at once:\n" + whole + "\nin pieces:\n" + pieces);
        }
    }

    private static String read(InputStream in, boolean json, boolean lenient, byte[] bytes) throws IOException {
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
                if (++records > bytes.length) {
                    throw new AssertionError(records + " records of " + bytes.length + " bytes");
                }
            }
            all.append(reader.notices().lines()).append(reader.replaced());
        } catch (MalformedDataException e) {
            all.append(e.getMessage());
        } catch (IOException e) {
            // A damaged Parquet or Excel file is rejected as a whole; text is never a reason for an I/O error.
            String start = new String(bytes, 0, Math.min(4, bytes.length), StandardCharsets.ISO_8859_1);
            if (!start.equals("PAR1") && !start.equals("PK\3\4")) {
                throw e;
            }
            all.append("damaged");
        }
        return all.toString();
    }
}
