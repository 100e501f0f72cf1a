package org.parasift.io.internal.binary;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.SchemaElement;

/*
 * Parquet has no type for durations. pandas, Polars and other writers that are based on Arrow store them as integers, and
 * add their own schema to the footer, as a FlatBuffers message (Arrow's Message.fbs and Schema.fbs). Both schemas have the
 * same leaves in the same order. Arrow's Java library is not worth its size for this one type.
 */

/** Finds the columns of a Parquet file whose integers are durations. */
final class ArrowDurations {
    // The positions of fields in their FlatBuffers tables.
    private static final int MESSAGE_HEADER = 2;
    private static final int SCHEMA_FIELDS = 1;
    private static final int FIELD_TYPE_CODE = 2;
    private static final int FIELD_TYPE = 3;
    private static final int FIELD_CHILDREN = 5;
    private static final int DURATION_UNIT = 0;

    private static final int DURATION_CODE = 18;
    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.SECONDS, ChronoUnit.MILLIS, ChronoUnit.MICROS, ChronoUnit.NANOS);

    private final ByteBuffer message;
    private final Iterator<SchemaElement> columns;
    private final IdentityHashMap<SchemaElement, ChronoUnit> units = new IdentityHashMap<>();

    private ArrowDurations(byte[] message, List<SchemaElement> schema) {
        this.message = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN);
        this.columns = schema.stream().filter(SchemaElement::isSetType).iterator();
    }

    /** Returns the unit of each such column. Returns none unless the file has an Arrow schema that fits its columns. */
    static Map<SchemaElement, ChronoUnit> in(FileMetaData footer) {
        for (KeyValue entry : Objects.requireNonNullElse(footer.getKey_value_metadata(), List.<KeyValue>of())) {
            if (entry.getKey().equals("ARROW:schema")) {
                try {
                    return new ArrowDurations(Base64.getDecoder().decode(entry.getValue()), footer.getSchema()).read();
                } catch (RuntimeException _) {
                    break; // A program that rewrites a file may copy a schema that no longer fits.
                }
            }
        }
        return Map.of();
    }

    private Map<SchemaElement, ChronoUnit> read() {
        int root = follow(message.getInt(0) == -1 ? 8 : 4); // after the length, and any marker before it
        readFields(follow(field(follow(field(root, MESSAGE_HEADER)), SCHEMA_FIELDS)), 0);
        return columns.hasNext() ? Map.of() : units;
    }

    private void readFields(int vector, int depth) {
        Objects.checkIndex(depth, ParquetField.MAX_DEPTH);
        for (int i = 1; i <= message.getInt(vector); i++) {
            int table = follow(vector + Integer.BYTES * i);
            int children = field(table, FIELD_CHILDREN);
            if (children >= 0 && message.getInt(follow(children)) > 0) {
                readFields(follow(children), depth + 1);
                continue;
            }
            SchemaElement column = columns.next();
            if (message.get(field(table, FIELD_TYPE_CODE)) == DURATION_CODE) {
                int unit = field(follow(field(table, FIELD_TYPE)), DURATION_UNIT);
                units.put(column, unit < 0 ? ChronoUnit.MILLIS : UNITS.get(message.getShort(unit)));
            }
        }
    }

    /** Returns the position of a field of a table, or -1 if it has its default value. */
    private int field(int table, int index) {
        int offsets = table - message.getInt(table);
        int entry = Short.BYTES * (2 + index); // after two sizes
        int offset = entry < message.getChar(offsets) ? message.getChar(offsets + entry) : 0;
        return offset == 0 ? -1 : table + offset;
    }

    private int follow(int reference) {
        return reference + message.getInt(reference);
    }
}
