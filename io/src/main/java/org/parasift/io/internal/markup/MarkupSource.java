package org.parasift.io.internal.markup;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.parasift.train.io.Charsets;
import org.parasift.train.io.EncodedInput;
import org.parasift.train.io.TextDecoder;

/**
 * The decoded text of a page or XML file. The charset comes from the byte order mark, the server or the page's own declaration, in
 * that order. The fallback is UTF-8, or windows-1252 if the bytes look like it.
 *
 * @param text the text without a byte order mark
 * @param replaced the number of malformed sequences replaced with U+FFFD
 */
public record MarkupSource(String text, long replaced) {
    /**
     * Matches a meta element or XML declaration with a charset, skipping comments and scripts. An unclosed construct extends to the
     * end of the page, so no part is searched twice.
     */
    private static final Pattern DECLARED = Pattern.compile("(?is)<!--.*?(?:-->|\\z)|<script\\b.*?(?:</script|\\z)"
            + "|<meta\\b[^<>]*?\\bcharset\\s*+=\\s*+[\"']?\\s*+([^\\s\"'/>;]+)"
            + "|\\A\\s*+<\\?xml\\b[^>]*?\\bencoding\\s*+=\\s*+[\"']([^\"']+)");

    private static final int SEARCHED = 1 << 20;

    /** Decodes bytes; {@code served} is the charset that the server declared. */
    public static MarkupSource decode(byte[] bytes, Optional<Charset> served) {
        int mark = 0;
        Optional<Charset> marked = Optional.empty();
        if (EncodedInput.begins(bytes, 0xEF, 0xBB, 0xBF)) {
            marked = Optional.of(StandardCharsets.UTF_8);
            mark = 3;
        } else if (EncodedInput.begins(bytes, 0xFF, 0xFE) || EncodedInput.begins(bytes, 0xFE, 0xFF)) {
            marked = Optional.of(bytes[0] == (byte) 0xFF ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE);
            mark = 2;
        } else if (EncodedInput.begins(bytes, '<', 0) || EncodedInput.begins(bytes, 0, '<')) {
            marked = Optional.of(bytes[0] == '<' ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE);
        }
        Charset set = marked.or(() -> served)
                .or(() -> declared(bytes).filter(named -> !isOneByte(named) || !isUtf8(bytes)))
                .orElse(StandardCharsets.UTF_8);
        if (set.equals(StandardCharsets.UTF_8)) {
            TextDecoder decoder = new TextDecoder(true, true);
            String text = decoder.decode(bytes, mark, bytes.length, mark);
            return new MarkupSource(text, decoder.replaced());
        }
        String text = new String(bytes, mark, bytes.length - mark, set);
        return new MarkupSource(text, text.chars().filter(c -> c == '\uFFFD').count());
    }

    private static boolean isOneByte(Charset set) {
        return set.canEncode() && set.newEncoder().maxBytesPerChar() == 1;
    }

    /** Returns whether there are non-ASCII characters and all are valid UTF-8, which rules out a single-byte charset. */
    private static boolean isUtf8(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return text.length() < bytes.length && text.indexOf('\uFFFD') < 0;
    }

    private static Optional<Charset> declared(byte[] bytes) {
        String ascii = new String(bytes, 0, Math.min(SEARCHED, bytes.length), StandardCharsets.ISO_8859_1);
        return DECLARED.matcher(ascii)
                .results()
                .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
                .filter(Objects::nonNull)
                .findFirst()
                .flatMap(Charsets::ofMeta);
    }
}
