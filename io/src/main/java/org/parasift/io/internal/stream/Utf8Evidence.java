package org.parasift.io.internal.stream;

import java.nio.charset.Charset;

/**
 * Measures how far bytes are UTF-8. Text in another charset is valid UTF-8 only by accident and in few places, so this tells
 * damaged UTF-8 from a code page without guessing which. A last character that is cut off counts for nothing. Not thread-safe.
 */
public final class Utf8Evidence {
    /** The number of valid non-ASCII characters that outweigh one malformed sequence. */
    private static final int VALID_PER_MALFORMED = 10;

    /** So many valid characters without a malformed sequence between them are no accident. */
    private static final int LONG_RUN = 16;

    private long valid;
    private long malformed;

    /** The number of sequences that no other charset has in real text. */
    private long telltales;

    private long line = 1;
    private long firstLine;
    private long run;
    private int previous;

    /** The byte before the current sequence. */
    private int before;

    private int lead;
    private int missing;

    /** Measures the bytes from {@code from} to {@code to}, exclusive. */
    public static Utf8Evidence of(byte[] bytes, int from, int to) {
        Utf8Evidence evidence = new Utf8Evidence();
        evidence.add(bytes, from, to);
        return evidence;
    }

    /** Measures the next bytes of a stream, which may begin or end within a character. */
    void add(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            int next = bytes[i] & 0xFF;
            if (next >= 0x80 || previous >= 0x80) {
                add(next);
            }
            line += next == '\n' ? 1 : 0;
            previous = next;
        }
    }

    private void add(int next) {
        boolean continues = next >= 0x80 && next < 0xC0;
        if (missing > 0 && continues) {
            // the start of a dash or curly quote, even if it is cut off        â€
            if (previous == 0xE2 && next == 0x80) {
                addTelltale();
            }
            if (--missing == 0) {
                addCharacter();
            }
            return;
        }
        if (missing > 0) {
            addMalformed();
        } else if (next < 0x80 && lead >= 0xC3 && lead <= 0xC5 && before >= 'a' && before <= 'z') {
            // an accented letter in a Latin word        cafÃ©
            addTelltale();
        }
        before = previous;
        lead = next;
        missing = next < 0xC2 || next > 0xF4 ? 0 : next < 0xE0 ? 1 : next < 0xF0 ? 2 : 3;
        if (next >= 0x80 && missing == 0) {
            addMalformed();
        }
    }

    private void addCharacter() {
        // A Western word that ends before a curly quote is valid by accident: CAFÉ’S, Fuß”. 0xCC begins a combining
        // accent.
        if (lead >= 0xC9 && lead <= 0xDF && lead != 0xCC && before < 0x80 && Character.isLetter(before)) {
            return;
        }
        valid++;
        if (++run % LONG_RUN == 0) {
            addTelltale();
        }
    }

    private void addMalformed() {
        malformed++;
        run = 0;
    }

    private void addTelltale() {
        firstLine = telltales++ == 0 ? line : firstLine;
    }

    /** Returns whether there are non-ASCII characters and nearly all are valid UTF-8. */
    public boolean isPlain() {
        return valid > VALID_PER_MALFORMED * malformed;
    }

    /** Returns whether so much is UTF-8 that another charset would garble the text rather than repair it. */
    public boolean isSubstantial() {
        return valid > malformed || (telltales > 0 && VALID_PER_MALFORMED * telltales >= malformed);
    }

    /**
     * Returns whether the bytes are UTF-8 although the user has named a charset, which may be meant for other files. A few
     * characters of a multi-byte charset can be valid by accident.
     */
    public boolean refutes(Charset named) {
        return isPlain() && !named.name().contains("UTF") && (isSingleByte(named) || valid > VALID_PER_MALFORMED);
    }

    /** Returns the first line that certainly has UTF-8, counted from 1, or 0 if there is none. */
    long firstLine() {
        return firstLine;
    }

    /** Returns whether each character of a charset is one byte. */
    public static boolean isSingleByte(Charset charset) {
        return charset.canEncode() && charset.newEncoder().maxBytesPerChar() == 1;
    }
}
