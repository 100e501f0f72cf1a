package org.parasift.io.internal.binary;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of a binary table, header rows included. Not thread-safe. */
public interface RowSource extends Closeable {
    /**
     * A row.
     *
     * @param sheet the name of its sheet, or empty
     * @param number its position in the sheet
     * @param values its values
     */
    record Row(String sheet, long number, List<JsonNode> values) {}

    /**
     * Limits on decompressed sizes.
     *
     * @param part the maximum bytes of a part that must be held in memory
     * @param total the maximum bytes of the whole file
     */
    record Limits(long part, long total) {
        void check(long partSize, long totalSize) throws IOException {
            if (totalSize > total) {
                throw new IOException("decompresses to more than " + total + " bytes (see --largest-ratio)");
            }
            if (partSize < 0 || partSize > part) {
                throw new IOException("a part of more than " + part + " bytes (see --largest-record)");
            }
        }
    }

    /** Returns the next row, or null at the end. */
    @Nullable
    Row next() throws IOException;
}
