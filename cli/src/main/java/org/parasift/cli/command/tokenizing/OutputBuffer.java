package org.parasift.cli.command.tokenizing;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Collects output as UTF-8, without the locking of a {@code ByteArrayOutputStream}. Not thread-safe. */
final class OutputBuffer {
    /** The bit that makes an ASCII letter lower case. The other plain characters have it already. */
    private static final int LOWER_CASE = 0x20;

    /** Flags the ASCII letters, digits, period and apostrophe, which no format escapes. */
    private static final boolean[] IS_PLAIN = new boolean[0x100];

    static {
        for (char c = 0; c < 0x80; c++) {
            IS_PLAIN[c] = Character.isLetterOrDigit(c) || c == '.' || c == '\'';
        }
    }

    private byte[] bytes = new byte[1 << 12];
    private int size;

    int size() {
        return size;
    }

    /** Returns the content and empties the buffer. */
    byte[] take() {
        byte[] content = Arrays.copyOf(bytes, size);
        clear();
        return content;
    }

    void clear() {
        size = 0;
    }

    OutputBuffer append(String text) {
        return append(utf8(text));
    }

    OutputBuffer append(byte[] utf8) {
        reserve(utf8.length);
        System.arraycopy(utf8, 0, bytes, size, utf8.length);
        size += utf8.length;
        return this;
    }

    OutputBuffer appendAscii(char c) {
        reserve(1);
        bytes[size++] = (byte) c;
        return this;
    }

    /** Appends a number that is not negative. */
    OutputBuffer appendNumber(int number) {
        int digits = 1;
        for (long power = 10; power <= number; power *= 10) {
            digits++;
        }
        reserve(digits);
        size += digits;
        byte[] into = bytes;
        int at = size;
        int rest = number;
        do {
            into[--at] = (byte) ('0' + rest % 10);
            rest /= 10;
        } while (rest > 0);
        return this;
    }

    /** Appends a range of text if all its characters are {@linkplain #IS_PLAIN plain}, and returns whether they are. */
    boolean appendIfPlain(String text, int start, int end, boolean lowerCase) {
        reserve(end - start);
        byte[] into = bytes;
        int at = size;
        int caseBit = lowerCase ? LOWER_CASE : 0;
        for (int i = start; i < end; i++) {
            char c = text.charAt(i);
            if (c > 0xFF || !IS_PLAIN[c]) {
                return false;
            }
            into[at++] = (byte) (c | caseBit);
        }
        size = at;
        return true;
    }

    private void reserve(int more) {
        if (more > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(size + more, 2 * bytes.length));
        }
    }

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
