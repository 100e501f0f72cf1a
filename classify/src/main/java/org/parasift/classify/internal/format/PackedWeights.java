package org.parasift.classify.internal.format;

import java.util.Arrays;
import org.parasift.classify.ModelFormatException;

/**
 * Compresses 8-bit weights, most of which are small or 0, with a Rice code (Rice and Plaunt, Adaptive variable-length
 * coding, 1971). Each column has its own width. A weight w is mapped to 2w, or to -2w - 1 if negative. Its high bits
 * are written in unary, as ones followed by a zero, and then its low {@code width} bits. On 20 Newsgroups (20 labels,
 * 200,000 features) a weight takes 2.3 bits instead of 8.
 */
final class PackedWeights {
    private static final int MAX_WIDTH = 7;

    /** The number of different weights. */
    private static final int NUMBERS = 1 << Byte.SIZE;

    private PackedWeights() {}

    /**
     * Compresses row-major weights. The result has one byte per column for its width, followed by the codes, most
     * significant bit first and padded with zeros.
     */
    static byte[] pack(byte[] weights, int columns) {
        int[] counts = new int[columns * NUMBERS];
        for (int start = 0; start < weights.length; start += columns) {
            countRow(weights, start, columns, counts);
        }
        byte[] widths = new byte[columns];
        long bits = 0;
        for (int column = 0; column < columns; column++) {
            widths[column] = bestWidth(counts, column);
            bits += codeBits(counts, column, widths[column]);
        }
        Encoder encoder = new Encoder(widths, bits);
        for (int start = 0; start < weights.length; start += columns) {
            encoder.writeRow(weights, start);
        }
        return encoder.finish();
    }

    /** Adds a row to a histogram that has one count per number and column. */
    private static void countRow(byte[] weights, int start, int columns, int[] counts) {
        for (int column = 0; column < columns; column++) {
            counts[zigzag(weights[start + column]) * columns + column]++;
        }
    }

    /** Returns the smallest width that gives a column its shortest code. */
    private static byte bestWidth(int[] counts, int column) {
        byte best = 0;
        long fewest = Long.MAX_VALUE;
        for (byte width = 0; width <= MAX_WIDTH; width++) {
            long bits = codeBits(counts, column, width);
            if (bits < fewest) {
                best = width;
                fewest = bits;
            }
        }
        return best;
    }

    private static long codeBits(int[] counts, int column, int width) {
        int columns = counts.length / NUMBERS;
        long bits = 0;
        for (int number = 0; number < NUMBERS; number++) {
            bits += (long) counts[number * columns + column] * ((number >> width) + 1 + width);
        }
        return bits;
    }

    /**
     * Decompresses weights. Each takes at least one bit, so {@code count} is validated before allocation.
     *
     * @throws ModelFormatException if the bytes do not encode exactly {@code count} weights
     */
    static byte[] unpack(byte[] packed, long count, int columns) {
        long end = 8L * packed.length;
        long at = 8L * columns;
        if (at > end || count > end - at || count > Integer.MAX_VALUE - 8) {
            throw new ModelFormatException("packed weights: " + count + " of at least a bit each in " + packed.length
                    + " bytes for " + columns + " columns");
        }
        for (int c = 0; c < columns; c++) {
            if (packed[c] < 0 || packed[c] > MAX_WIDTH) {
                throw new ModelFormatException(
                        "packed weights: width " + packed[c] + " (expected 0 to " + MAX_WIDTH + ")");
            }
        }
        byte[] weights = new byte[(int) count];
        Decoder decoder = new Decoder(packed, columns);
        for (int start = 0; start < weights.length; start += columns) {
            decoder.readRow(weights, start);
        }
        if (decoder.unreadBits() >= Byte.SIZE) {
            throw new ModelFormatException("packed weights have " + decoder.unreadBits() / 8 + " bytes too many");
        }
        return weights;
    }

    /** Maps 0, -1, 1, -2, 2 and so on to consecutive numbers from 0. */
    private static int zigzag(byte weight) {
        return weight << 1 ^ weight >> 7;
    }

    private static byte fromZigzag(int number) {
        return (byte) (number >> 1 ^ -(number & 1));
    }

    /** Writes codes after the widths, 32 bits at a time. */
    private static final class Encoder {
        /** The most ones that are written at once, so that they fit in 32 bits with the rest of a code. */
        private static final int MAX_ONES = Integer.SIZE - 1 - MAX_WIDTH;

        private final byte[] packed;
        private final int columns;
        private int next;

        /** Its lowest {@link #pendingBits} bits have not been written yet. */
        private long pending;

        private int pendingBits;

        Encoder(byte[] widths, long bits) {
            columns = widths.length;
            packed = Arrays.copyOf(widths, Math.toIntExact(columns + (bits + 7) / 8));
            next = columns;
        }

        void writeRow(byte[] weights, int start) {
            for (int column = 0; column < columns; column++) {
                int width = packed[column];
                int number = zigzag(weights[start + column]);
                int ones = number >> width;
                for (; ones > MAX_ONES; ones -= MAX_ONES) {
                    write(lowBits(MAX_ONES), MAX_ONES);
                }
                write(lowBits(ones) << (1 + width) | (number & lowBits(width)), ones + 1 + width);
            }
        }

        private static long lowBits(int count) {
            return (1L << count) - 1;
        }

        private void write(long code, int bits) {
            pending = pending << bits | code;
            pendingBits += bits;
            if (pendingBits >= Integer.SIZE) {
                writeBytes(Integer.BYTES);
            }
        }

        private void writeBytes(int count) {
            for (int i = 0; i < count; i++) {
                pendingBits -= Byte.SIZE;
                packed[next++] = (byte) (pending >>> pendingBits);
            }
        }

        byte[] finish() {
            write(0, -pendingBits & 7);
            writeBytes(pendingBits / Byte.SIZE);
            return packed;
        }
    }

    /** Reads the codes after the widths through a window of 64 bits, in which zeros follow the last byte. */
    private static final class Decoder {
        /** The number of ones that each byte starts with. The quick compiler has no instruction that counts them. */
        private static final byte[] LEADING_ONES = new byte[NUMBERS];

        static {
            for (int bits = 0; bits < NUMBERS; bits++) {
                LEADING_ONES[bits] = (byte) Integer.numberOfLeadingZeros(~(bits << 24));
            }
        }

        private final byte[] packed;
        private final int columns;
        private int next;

        /** Its highest {@link #windowBits} bits are the next ones to read. Reading past the end makes that negative. */
        private long window;

        private int windowBits;

        Decoder(byte[] packed, int columns) {
            this.packed = packed;
            this.columns = columns;
            this.next = columns;
        }

        void readRow(byte[] weights, int start) {
            for (int column = 0; column < columns; column++) {
                int width = packed[column];
                int high = 0;
                int ones;
                do {
                    if (windowBits < 2 * Byte.SIZE) {
                        refill();
                    }
                    ones = LEADING_ONES[(int) (window >>> (Long.SIZE - Byte.SIZE))];
                    window <<= ones;
                    windowBits -= ones;
                    high += ones;
                } while (ones == Byte.SIZE && high < NUMBERS);
                // The zero after the ones is read as the top bit of the low bits.
                int number = high << width | (int) (window >>> (Long.SIZE - 1 - width));
                window <<= 1 + width;
                windowBits -= 1 + width;
                if (number >= NUMBERS || windowBits < 0) {
                    throw invalid(number, start + column, weights.length);
                }
                weights[start + column] = fromZigzag(number);
            }
        }

        private void refill() {
            while (windowBits <= Long.SIZE - Byte.SIZE && next < packed.length) {
                windowBits += Byte.SIZE;
                window |= (packed[next++] & 0xFFL) << (Long.SIZE - windowBits);
            }
        }

        private static ModelFormatException invalid(int number, int index, int count) {
            return new ModelFormatException(
                    number >= NUMBERS
                            ? "packed weight " + index + " is too large"
                            : "packed weights end within weight " + index + " of " + count);
        }

        long unreadBits() {
            return windowBits + (long) Byte.SIZE * (packed.length - next);
        }
    }
}
