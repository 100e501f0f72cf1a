package org.parasift.train.io;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * Text out of bytes: UTF-8, and windows-1252 where the bytes are not UTF-8 and look like Western text. What is neither, and
 * NUL, is an error that names the byte, or, if the decoder is lenient, replaced by U+FFFD and counted. One decoder serves
 * one file; owned by one thread.
 */
public final class TextDecoder {
    /** What the user is told of a text that is not UTF-8 and yet has been read. */
    public static final String GUESSED = "not UTF-8, read as windows-1252 (see --encoding)";

    private final boolean western;
    private final boolean lenient;
    private long replaced;
    private boolean guessed;
    private boolean byteOrderMark;
    private boolean utf8 = true;

    /** A decoder of one file: whether windows-1252 is recognised, and whether what is malformed is replaced. */
    public TextDecoder(boolean western, boolean lenient) {
        this.western = western;
        this.lenient = lenient;
    }

    /** How many malformed sequences and NUL chars were replaced. */
    public long replaced() {
        return replaced;
    }

    /** Whether the text that was decoded last was taken for windows-1252. */
    public boolean guessed() {
        return guessed;
    }

    /** Whether the file that was decoded whole began with a byte order mark. */
    public boolean byteOrderMark() {
        return byteOrderMark;
    }

    /** Whether the file that was decoded whole was in UTF-8. */
    public boolean isUtf8() {
        return utf8;
    }

    /** A whole file, in the character set that the user names or that {@link EncodedInput} finds. */
    public String decodeFile(byte[] bytes, Optional<Charset> named) {
        try (EncodedInput in = EncodedInput.open(new ByteArrayInputStream(bytes), named)) {
            byte[] encoded = in.readAllBytes();
            byteOrderMark = in.byteOrderMark();
            String text = decode(encoded, 0, encoded.length, Math.max(0, (long) bytes.length - encoded.length));
            int mark = byteOrderMark ? 3 : 0;
            utf8 = !guessed && Arrays.equals(encoded, 0, encoded.length, bytes, mark, bytes.length);
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e); // bytes in memory can always be read
        }
    }

    /**
     * Some of the bytes, without a byte order mark.
     *
     * @param offset of the first of them in its file, for the message
     * @throws MalformedDataException if they are no text and the decoder is strict; its line is counted from the first byte
     */
    public String decode(byte[] bytes, int from, int to, long offset) {
        String text = new String(bytes, from, to - from, StandardCharsets.UTF_8);
        guessed = false;
        // A text may hold U+FFFD itself, so this is only where to look more closely.
        if (text.indexOf('\uFFFD') < 0 && text.indexOf('\0') < 0) {
            return text;
        }
        int malformed = firstMalformed(bytes, from, to);
        if (malformed < 0) {
            return text;
        }
        if (western && bytes[malformed] != 0 && WesternText.isLikely(bytes, from, to)) {
            guessed = true;
            return new String(bytes, from, to - from, Charsets.WINDOWS_1252);
        }
        if (!lenient) {
            throw new MalformedDataException(
                    1 + lines(bytes, from, malformed),
                    describe(bytes[malformed], offset + malformed - from),
                    bytes[malformed] == 0 ? "text" : western ? "UTF-8; see --encoding" : "UTF-8");
        }
        // Java has put U+FFFD in the place of each malformed sequence; others are the text's own.
        String shown = text.replace('\0', '\uFFFD');
        String latin = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
        replaced += shown.chars().filter(c -> c == '\uFFFD').count() - latin.split("\u00EF\u00BF\u00BD", -1).length + 1;
        return shown;
    }

    /** How many lines end in a part of a text. */
    static long lines(byte[] bytes, int from, int to) {
        long lines = 0;
        for (int i = from; i < to; i++) {
            lines += bytes[i] == '\n' || (bytes[i] == '\r' && (i + 1 == to || bytes[i + 1] != '\n')) ? 1 : 0;
        }
        return lines;
    }

    private static String describe(byte malformed, long offset) {
        return malformed == 0
                ? "NUL at byte " + offset
                : String.format(Locale.ROOT, "byte 0x%02X at offset %d", malformed, offset);
    }

    /** Where the first byte stands that is NUL or not UTF-8; -1 if there is none. */
    private static int firstMalformed(byte[] bytes, int from, int to) {
        ByteBuffer in = ByteBuffer.wrap(bytes, from, to - from);
        CharBuffer out = CharBuffer.allocate(Math.min(1 << 13, to - from + 1));
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        CoderResult result;
        do {
            result = decoder.decode(in, out.clear(), true);
        } while (result.isOverflow());
        int end = result.isError() ? in.position() : to;
        for (int i = from; i < end; i++) {
            if (bytes[i] == 0) {
                return i;
            }
        }
        return end < to ? end : -1;
    }
}
