package org.parasift.io.internal.data;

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
import java.util.regex.Pattern;

/**
 * Decodes UTF-8, into which {@link EncodedInput} has converted any other known charset. Invalid bytes and NUL are errors,
 * or become U+FFFD if the decoder is lenient. Use one decoder per file. Not thread-safe.
 */
public final class TextDecoder {
    /** Ends the error message for bytes whose charset is not known. */
    public static final String ADVICE = "convert the file, or name its charset, as in --encoding windows-1252";

    /** What the errors of this class and of {@link Charsets#whyUnavailable} have found. Advice may be reworded, but this is not. */
    private static final Pattern UNDECODABLE =
            Pattern.compile("(?:byte 0x\\p{XDigit}{2} at offset \\d+|NUL at byte \\d+|malformed bytes|UTF-8 text"
                    + "|', which (?:Java does not support|this Java runtime lacks)) \\(expected ");

    private final boolean lenient;

    /** The charset from which {@link EncodedInput} has converted the bytes, if the user or a byte order mark named one. */
    private Optional<Charset> source;

    private long replaced;
    private boolean byteOrderMark;
    private boolean utf8 = true;

    /** Creates a decoder that replaces bad bytes if {@code lenient}; {@code source} is the known charset of the file, if any. */
    public TextDecoder(Optional<Charset> source, boolean lenient) {
        this.source = source;
        this.lenient = lenient;
    }

    /** Creates a decoder for the bytes of a table or of JSON. */
    static TextDecoder of(EncodedInput in, RecordOptions options) {
        return new TextDecoder(sourceOf(in, options.encoding()), options.lenient());
    }

    private static Optional<Charset> sourceOf(EncodedInput in, Optional<Charset> named) {
        return in.isMarked() || in.isTranscoded() ? Optional.of(in.charset()) : named;
    }

    /** Creates a decoder that never fails. */
    public static TextDecoder replacing() {
        return new TextDecoder(Optional.empty(), true);
    }

    /** Returns whether the reason of a failure is that bytes of a file or page could not be decoded, in whichever charset. */
    public static boolean isUndecodable(String reason) {
        return UNDECODABLE.matcher(reason).find();
    }

    /** {@return the number of malformed sequences and NUL chars replaced} */
    public long replaced() {
        return replaced;
    }

    /** {@return whether the last whole file started with a byte order mark} */
    public boolean byteOrderMark() {
        return byteOrderMark;
    }

    /** {@return whether the last whole file was UTF-8} */
    public boolean isUtf8() {
        return utf8;
    }

    /** Decodes a file without its byte order mark; {@code named} is the charset given by the user, if any. */
    public String decodeFile(byte[] bytes, Optional<Charset> named) {
        try (EncodedInput in = EncodedInput.open(new ByteArrayInputStream(bytes), named)) {
            byte[] encoded = in.readAllBytes();
            byteOrderMark = in.byteOrderMark();
            source = sourceOf(in, named);
            String text = decode(encoded, 0, encoded.length, Math.max(0, (long) bytes.length - encoded.length));
            int mark = byteOrderMark ? 3 : 0;
            utf8 = Arrays.equals(encoded, 0, encoded.length, bytes, mark, bytes.length);
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e); // bytes in memory can always be read
        }
    }

    /**
     * Decodes the bytes from {@code from} to {@code to}, exclusive.
     *
     * @param offset the position of the range in its file, for messages
     * @throws MalformedDataException if the bytes are not text and the decoder is strict; lines count from the start of
     *     the range
     */
    public String decode(byte[] bytes, int from, int to, long offset) {
        String text = new String(bytes, from, to - from, StandardCharsets.UTF_8);
        // A text may contain U+FFFD itself, so finding one only triggers a closer check.
        if (text.indexOf('\uFFFD') < 0 && text.indexOf('\0') < 0) {
            return text;
        }
        int malformed = firstMalformed(bytes, from, to);
        if (malformed < 0) {
            return text;
        }
        if (!lenient) {
            throw refusal(bytes[malformed], 1 + lines(bytes, from, malformed), offset + malformed - from);
        }
        // Java has put U+FFFD in the place of each malformed sequence; others are the text's own.
        String shown = text.replace('\0', '\uFFFD');
        String latin = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
        replaced += shown.chars().filter(c -> c == '\uFFFD').count() - latin.split("\u00EF\u00BF\u00BD", -1).length + 1;
        return shown;
    }

    /** Returns the error for a file that names no charset, and is not UTF-8 at an index. */
    public static MalformedDataException unknownCharset(byte[] bytes, int at) {
        return replacing().refusal(bytes[at], 1 + lines(bytes, 0, at), at);
    }

    /** Counts the line ends in part of a text. */
    static long lines(byte[] bytes, int from, int to) {
        long lines = 0;
        for (int i = from; i < to; i++) {
            lines += bytes[i] == '\n' || (bytes[i] == '\r' && (i + 1 == to || bytes[i + 1] != '\n')) ? 1 : 0;
        }
        return lines;
    }

    private MalformedDataException refusal(byte malformed, long line, long offset) {
        if (malformed == 0) {
            return new MalformedDataException(line, "NUL at byte " + offset, "text");
        }
        if (source.isPresent() && !source.get().equals(StandardCharsets.UTF_8)) {
            // The conversion has changed the byte and its offset.
            return new MalformedDataException(
                    line, "malformed bytes", source.get().name() + "; see --encoding, or replace them with --lenient");
        }
        String found = String.format(Locale.ROOT, "byte 0x%02X at offset %d", malformed, offset);
        return new MalformedDataException(line, found, source.isEmpty() ? "UTF-8; " + ADVICE : "UTF-8");
    }

    /** Returns the index of the first NUL or invalid UTF-8 byte, or -1. */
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
