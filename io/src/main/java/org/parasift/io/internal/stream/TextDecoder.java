package org.parasift.io.internal.stream;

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
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;

/**
 * Decodes UTF-8, into which {@link EncodedInput} has converted any other known charset. Invalid bytes and NUL are errors,
 * or become U+FFFD if the decoder is lenient. Use one decoder per file. Not thread-safe.
 */
public final class TextDecoder {
    /** The remedy for bytes whose charset is not known. */
    public static final Phrase NAME_CHARSET = Phrase.clauses(
            ", or ",
            Phrase.of("convert the file"),
            Phrase.of("name its charset, as in ").plus(Phrase.of(Setting.ENCODING, "windows-1252")));

    private static final Phrase REPLACE = Phrase.of("replace them with ").plus(Setting.LENIENT);

    /** The remedy for bad bytes in a file that is otherwise UTF-8, which another charset would garble. */
    private static final Phrase REPAIR = Phrase.clauses(", or ", Phrase.of("convert or remove these bytes"), REPLACE);

    private final boolean lenient;

    /** The charset of the file, once it is known. {@link EncodedInput} has converted the bytes from it. */
    private Optional<Charset> source;

    /** The window from which the decoded bytes were taken, if any. It shows more of the file than a row does. */
    private @Nullable ByteWindow window;

    /** Identifies the bytes that were last measured for advice, so that they are not measured for every failed record. */
    private long measured = -1;

    private long replaced;
    private boolean byteOrderMark;
    private boolean utf8 = true;

    /** Creates a decoder that replaces bad bytes if {@code lenient}; {@code source} is the known charset of the file, if any. */
    public TextDecoder(Optional<Charset> source, boolean lenient) {
        this.source = source;
        this.lenient = lenient;
    }

    /** Creates a decoder for the bytes of a table or of JSON. */
    public static TextDecoder of(ByteWindow window, Optional<Charset> named, boolean lenient) {
        TextDecoder decoder = new TextDecoder(window.input().knownCharset(named), lenient);
        decoder.window = window;
        return decoder;
    }

    /** Creates a decoder that never fails. */
    public static TextDecoder replacing() {
        return new TextDecoder(Optional.empty(), true);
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
        return decodeFile(bytes, named, new Notices(), "");
    }

    /** Also adds a warning if the named charset garbles a part of the file that is UTF-8. */
    public String decodeFile(byte[] bytes, Optional<Charset> named, Notices notices, String file) {
        try (EncodedInput in = EncodedInput.open(new ByteArrayInputStream(bytes), named)) {
            in.warnOfUtf8(notices, file);
            byte[] encoded = in.readAllBytes();
            byteOrderMark = in.byteOrderMark();
            source = in.knownCharset(named);
            measured = -1;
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
            throw refusal(bytes, malformed, 1 + lines(bytes, from, malformed), offset + malformed - from);
        }
        // Java has put U+FFFD in the place of each malformed sequence; others are the text's own.
        String shown = text.replace('\0', '\uFFFD');
        String latin = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
        replaced += shown.chars().filter(c -> c == '\uFFFD').count() - latin.split("\u00EF\u00BF\u00BD", -1).length + 1;
        return shown;
    }

    /** Returns the error for a file that is read as UTF-8, but is malformed at an index. */
    public static MalformedDataException unknownCharset(byte[] bytes, int at) {
        return replacing().refusal(bytes, at, 1 + lines(bytes, 0, at), at);
    }

    /** Counts the line ends in part of a text. */
    public static long lines(byte[] bytes, int from, int to) {
        long lines = 0;
        for (int i = from; i < to; i++) {
            lines += bytes[i] == '\n' || (bytes[i] == '\r' && (i + 1 == to || bytes[i + 1] != '\n')) ? 1 : 0;
        }
        return lines;
    }

    private MalformedDataException refusal(byte[] bytes, int at, long line, long offset) {
        if (bytes[at] == 0) {
            return undecodable(line, Problem.of("NUL", "text").withDetail(" at byte " + offset));
        }
        if (source.isPresent() && !source.get().equals(StandardCharsets.UTF_8)) {
            // The conversion has changed the byte and its offset.
            Phrase remedy = Phrase.clauses(", or ", Phrase.see(Setting.ENCODING), REPLACE);
            return undecodable(
                    line, Problem.of("malformed bytes", source.get().name()).withRemedy(remedy));
        }
        String found = String.format(Locale.ROOT, "byte 0x%02X", bytes[at]);
        return undecodable(
                line,
                Problem.of(found, "UTF-8")
                        .withDetail(" at offset " + offset)
                        .withRemedy(isOtherwiseUtf8(bytes) ? REPAIR : NAME_CHARSET));
    }

    private static MalformedDataException undecodable(long line, Problem problem) {
        return new MalformedDataException(line, problem.as(Problem.Kind.UNDECODABLE));
    }

    /** Returns whether the file is known to be UTF-8, or the text around a malformed byte shows it. */
    private boolean isOtherwiseUtf8(byte[] bytes) {
        long end = window == null ? bytes.length : window.offset(window.end());
        if (source.isEmpty() && end != measured) {
            measured = end;
            Utf8Evidence evidence = window == null
                    ? Utf8Evidence.of(bytes, 0, bytes.length)
                    : Utf8Evidence.of(window.bytes(), 0, window.end());
            source = evidence.isSubstantial() ? Optional.of(StandardCharsets.UTF_8) : source;
        }
        return source.isPresent();
    }

    /** Returns whether bytes are valid UTF-8 without NUL. */
    public static boolean isText(byte[] bytes) {
        return firstMalformed(bytes, 0, bytes.length) < 0;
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
