package org.parasift.io.internal.markup;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.train.io.Charsets;
import org.parasift.train.io.EncodedInput;
import org.parasift.train.io.TextDecoder;

/**
 * The characters of a page or an XML file. What they are in is said by a byte order mark, else by the server, else by the
 * page itself, wherever it says so; else it is UTF-8, or windows-1252 if the bytes look like that.
 *
 * @param text without a byte order mark
 * @param replaced how many malformed sequences became U+FFFD
 */
public record MarkupSource(String text, long replaced) {
    /**
     * A meta element or an XML declaration with a character set; comments and scripts are passed over. What never ends goes
     * to the end of the page, so that no part of it is searched twice.
     */
    private static final Pattern DECLARED = Pattern.compile("(?is)<!--.*?(?:-->|\\z)|<script\\b.*?(?:</script|\\z)"
            + "|<meta\\b[^<>]*?\\bcharset\\s*+=\\s*+[\"']?\\s*+([^\\s\"'/>;]+)"
            + "|\\A\\s*+<\\?xml\\b[^>]*?\\bencoding\\s*+=\\s*+[\"']([^\"']+)");

    private static final int SEARCHED = 1 << 20;

    /** Decodes bytes; {@code served} is what the server said. */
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

    /** Whether there are letters beyond ASCII, all in UTF-8: text in a set of one byte a letter never looks like that. */
    private static boolean isUtf8(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return text.length() < bytes.length && text.indexOf('\uFFFD') < 0;
    }

    private static Optional<Charset> declared(byte[] bytes) {
        String ascii = new String(bytes, 0, Math.min(SEARCHED, bytes.length), StandardCharsets.ISO_8859_1);
        Matcher declared = DECLARED.matcher(ascii);
        while (declared.find()) {
            String label = declared.group(1) == null ? declared.group(2) : declared.group(1);
            if (label != null) {
                return Charsets.ofMeta(label);
            }
        }
        return Optional.empty();
    }
}
