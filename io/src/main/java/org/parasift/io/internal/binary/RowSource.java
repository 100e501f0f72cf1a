package org.parasift.io.internal.binary;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.Decompression;

/** The rows of a binary table, header rows included. Not thread-safe. */
public interface RowSource extends Closeable {
    /**
     * A row.
     *
     * @param sheet the name of its sheet, or empty
     * @param number its position in the sheet
     * @param values its values; none for a Parquet row that exceeds {@link Limits#row}
     */
    record Row(String sheet, long number, List<JsonNode> values) {}

    /**
     * Limits on decompressed sizes.
     *
     * @param part the maximum bytes of pages or string offsets that are held in memory at once
     * @param total the maximum bytes of the whole file
     * @param row the maximum bytes of a row
     */
    record Limits(long part, long total, long row) {
        /** Files and rows of this size are decoded whatever the limits. */
        private static final long SMALL = 16L << 20;

        /** Derives the limits for a file of {@code size} bytes from the user's options. */
        public static Limits of(long size, long largestRecord, int largestRatio) {
            // A page holds many records, and DuckDB writes pages of 100 MB, so pages are limited by the heap.
            return new Limits(
                    Math.max(largestRecord, Runtime.getRuntime().maxMemory() / 2),
                    Math.max(SMALL, size * largestRatio),
                    Math.max(SMALL, largestRecord));
        }

        void check(long partSize, long totalSize) throws IOException {
            if (totalSize > total) {
                throw Decompression.bomb(total + " bytes");
            }
            if (partSize > part) {
                throw new ProblemException(Problem.of("needs more than " + part + " bytes of memory at once")
                        .withRemedy(Phrase.LARGER_HEAP));
            }
        }

        void checkRow(long size) throws IOException {
            if (size > row) {
                throw new ProblemException(Problem.of("a row or part of more than " + row + " bytes")
                        .see(Setting.LARGEST_RECORD));
            }
        }
    }

    /** Converts a parser's exception, of which the libraries have many kinds, unless an I/O error caused it. */
    static IOException damaged(String kind, String place, Exception e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException known) {
                return known;
            }
        }
        String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        return new ProblemException(Problem.of("a damaged " + kind).because(place + reason), e);
    }

    /** Returns the next row, or null at the end. */
    @Nullable
    Row next() throws IOException;
}
