package org.parasift.io.internal.markup;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.Charsets;
import org.parasift.io.internal.stream.EncodedInput;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.TextDecoder;
import org.parasift.io.internal.stream.Utf8Evidence;

/*
 * jsoup 1.24.1 cannot choose the charset. It misreads, without an error, a page whose declaration comes after the first 5 KB, a
 * UTF-8 page that still declares gb2312, and an ASCII-compatible page that declares utf-16.
 */

/**
 * The decoded text of a page or XML file. The charset comes from the byte order mark, the user, the server or the page's own
 * declaration, in that order. The last two are ignored if the bytes are UTF-8, because scrapers convert pages without updating them.
 * So is the user's charset, which may be meant for other files. The default is UTF-8.
 *
 * <p>Decoding throws {@link MalformedDataException} if the bytes need a charset that the runtime lacks.
 *
 * @param text the text without a byte order mark
 * @param replaced the number of malformed sequences replaced with U+FFFD
 * @param problem the first malformed byte, if the text was read as UTF-8 but is something else
 */
public record MarkupSource(String text, long replaced, Optional<MalformedDataException> problem) {
    /**
     * Matches a meta element or XML declaration with a charset, skipping comments and scripts. An unclosed construct extends to the
     * end of the page, so no part is searched twice.
     */
    private static final Pattern DECLARED = Pattern.compile("(?is)<!--.*?(?:-->|\\z)|<script(?U:\\b).*?(?:</script|\\z)"
            + "|<meta(?U:\\b)[^<>]*?(?U:\\b)charset\\s*+=\\s*+[\"']?\\s*+([^\\s\"'/>;]+)"
            + "|\\A\\s*+<\\?xml(?U:\\b)[^>]*?(?U:\\b)encoding\\s*+=\\s*+[\"']([^\"']+)");

    private static final int SEARCHED = 1 << 20;
    private static final byte ESCAPE = 0x1B;
    private static final byte SHIFT_OUT = 0x0E;

    /** Creates a text that was read in its own charset. */
    public MarkupSource(String text, long replaced) {
        this(text, replaced, Optional.empty());
    }

    /** Decodes bytes; {@code named} is the charset given by the user. */
    public static MarkupSource decode(byte[] bytes, Optional<Charset> named) {
        return decode(bytes, named, "");
    }

    /** Decodes bytes; {@code named} is the charset given by the user, and {@code served} the name in an HTTP or MIME header, if any. */
    public static MarkupSource decode(byte[] bytes, Optional<Charset> named, String served) {
        int mark = EncodedInput.markLength(bytes);
        Optional<Charset> marked = EncodedInput.unicodeCharset(bytes);
        Optional<Charset> given = marked.or(() -> named.filter(set -> !garbles(set, bytes)));
        Charset set = given.or(() -> resolve(served, Charsets::ofLabel, bytes)
                        .or(() -> declared(bytes).flatMap(label -> resolve(label, Charsets::ofMeta, bytes)))
                        .filter(claimed -> claimed.equals(StandardCharsets.UTF_8) || !isUtf8(bytes)))
                .orElse(StandardCharsets.UTF_8);
        if (set.equals(StandardCharsets.UTF_8)) {
            TextDecoder decoder = TextDecoder.replacing();
            String text = decoder.decode(bytes, mark, bytes.length, mark);
            boolean fits = decoder.replaced() == 0 || given.isPresent() || isUtf8(bytes);
            return new MarkupSource(text, decoder.replaced(), fits ? Optional.empty() : problem(bytes));
        }
        Charset exact = Charsets.withControls(set);
        String text = new String(bytes, mark, bytes.length - mark, exact);
        return new MarkupSource(text, text.indexOf('\uFFFD') < 0 ? 0 : text.length() - validLength(bytes, mark, exact));
    }

    private static boolean garbles(Charset named, byte[] bytes) {
        Utf8Evidence evidence = Utf8Evidence.of(bytes, 0, bytes.length);
        return evidence.refutes(named) || (Utf8Evidence.isSingleByte(named) && evidence.isSubstantial());
    }

    /** Returns the number of chars without those that replace malformed bytes. A text may contain U+FFFD itself. */
    private static int validLength(byte[] bytes, int from, Charset set) {
        CharsetDecoder decoder = set.newDecoder()
                .onMalformedInput(CodingErrorAction.IGNORE)
                .onUnmappableCharacter(CodingErrorAction.IGNORE);
        CharBuffer chars = CharBuffer.allocate((int) Math.ceil(decoder.maxCharsPerByte()) * bytes.length);
        decoder.decode(ByteBuffer.wrap(bytes, from, bytes.length - from), chars, true);
        return chars.position();
    }

    /** Finds the first byte that is not UTF-8. NUL and a last character that is cut off are no sign of another charset. */
    private static Optional<MalformedDataException> problem(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CoderResult result = StandardCharsets.UTF_8.newDecoder().decode(in, CharBuffer.allocate(bytes.length), false);
        return result.isError() ? Optional.of(TextDecoder.unknownCharset(bytes, in.position())) : Optional.empty();
    }

    /** Looks up a charset. One that the runtime lacks is not needed for bytes that are UTF-8 or plain ASCII. */
    private static Optional<Charset> resolve(String label, Function<String, Optional<Charset>> lookup, byte[] bytes) {
        Optional<Problem> unavailable = Charsets.whyUnavailable(label);
        if (unavailable.isEmpty()) {
            return lookup.apply(label);
        }
        if (isAscii(bytes, label.toLowerCase(Locale.ROOT).contains("2022"))) {
            return Optional.of(StandardCharsets.US_ASCII);
        }
        if (isUtf8(bytes)) {
            return Optional.of(StandardCharsets.UTF_8);
        }
        throw new MalformedDataException(0, unavailable.get().as(Problem.Kind.UNDECODABLE));
    }

    /** ISO 2022 has only 7-bit bytes, and leaves ASCII with an escape or a shift. */
    private static boolean isAscii(byte[] bytes, boolean iso2022) {
        for (byte b : bytes) {
            if (b < 0 || (iso2022 && (b == ESCAPE || b == SHIFT_OUT))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether there are non-ASCII characters and nearly all are valid UTF-8. A page may be cut off or have stray bytes. */
    private static boolean isUtf8(byte[] bytes) {
        return Utf8Evidence.of(bytes, 0, bytes.length).isPlain();
    }

    private static Optional<String> declared(byte[] bytes) {
        String ascii = new String(bytes, 0, Math.min(SEARCHED, bytes.length), StandardCharsets.ISO_8859_1);
        return DECLARED.matcher(ascii)
                .results()
                .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
                .filter(Objects::nonNull)
                .findFirst();
    }
}
