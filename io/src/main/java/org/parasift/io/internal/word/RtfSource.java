package org.parasift.io.internal.word;

import com.rtfparserkit.parser.IRtfSource;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BooleanSupplier;

/**
 * Supplies the RTF parser with bytes, and bounds its memory. The parser would buffer each picture and allocate whatever
 * size {@code \binN} declares, so pictures and binary data are dropped here.
 */
final class RtfSource implements IRtfSource {
    private static final int BINARY_KEYWORD = '\\' << 24 | 'b' << 16 | 'i' << 8 | 'n';

    /** Begins a picture or another attachment in TextEdit. The parser drops control words that it does not know. */
    private static final String ATTACHMENT = "{\\NeXTGraphic";

    /** Bytes this far from a backslash cannot belong to a control word. */
    private static final int MAX_CONTROL_WORD = 64;

    /** Leaves room for the data that is not text, however low the limit of a record is. */
    private static final int MIN_BUFFER = 1 << 20;

    private final InputStream in;
    private final long largestRecord;
    private final BooleanSupplier ignoresText;
    private final Runnable onAttachment;
    private final byte[] buffer = new byte[1 << 13];
    private int position;
    private int end;
    private int unread = -1;

    /** The last four bytes, with zero for an escaped backslash. */
    private int recent;

    /** How many characters of {@link #ATTACHMENT} the last bytes match. */
    private int matched;

    private long sinceSyntax;
    private long unreleased;
    private long depth;
    private long line = 1;

    RtfSource(InputStream in, long largestRecord, BooleanSupplier ignoresText, Runnable onAttachment) {
        this.in = in;
        this.largestRecord = largestRecord;
        this.ignoresText = ignoresText;
        this.onAttachment = onAttachment;
    }

    @Override
    public int read() throws IOException {
        if (unread >= 0) {
            int again = unread;
            unread = -1;
            return again;
        }
        int next = nextByte();
        while (next >= 0 && !isSyntax(next) && sinceSyntax > MAX_CONTROL_WORD && ignoresText.getAsBoolean()) {
            next = nextByte();
        }
        if (next < 0 && depth > 0) {
            throw new EOFException();
        }
        if (++unreleased > Math.max(MIN_BUFFER, largestRecord)) {
            throw WordText.tooLarge(largestRecord);
        }
        if (recent == BINARY_KEYWORD && isDigit(next)) {
            skipBinary(next);
            recent = 0;
            unread = ' ';
            return '0';
        }
        return track(next);
    }

    /** Reads the data of {@code \bin}, which is always empty. */
    @Override
    public int read(byte[] data) {
        return 0;
    }

    @Override
    public void unread(int last) {
        unread = last;
    }

    /** Declares that the parser holds none of the bytes read so far. */
    void release() {
        unreleased = 0;
    }

    long line() {
        return line;
    }

    /** Follows the groups, and returns what the parser should see of a byte. */
    private int track(int next) {
        boolean escaped = (recent & 0xFF) == '\\';
        recent = recent << 8 | (escaped && next == '\\' ? 0 : next & 0xFF);
        sinceSyntax = isSyntax(next) ? 0 : sinceSyntax + 1;
        trackAttachment(next, escaped);
        if (!escaped && next == '{') {
            depth++;
        } else if (!escaped && next == '}') {
            if (depth == 0) {
                return '\n'; // Word tolerates a surplus brace.
            }
            depth--;
        }
        return next;
    }

    private void trackAttachment(int next, boolean escaped) {
        if (next == '{') {
            matched = escaped ? 0 : 1;
        } else {
            matched = next == ATTACHMENT.charAt(matched) ? matched + 1 : 0;
        }
        if (matched == ATTACHMENT.length()) {
            matched = 0;
            onAttachment.run();
        }
    }

    private void skipBinary(int firstDigit) throws IOException {
        long length = 0;
        int next = firstDigit;
        for (; isDigit(next); next = nextByte()) {
            length = Math.min(Integer.MAX_VALUE, length * 10 + next - '0');
        }
        if (next < 0) {
            throw new EOFException();
        }
        if (next != ' ') {
            position--;
        }
        for (; length > 0; length--) {
            if (nextByte() < 0) {
                throw new EOFException();
            }
        }
    }

    private int nextByte() throws IOException {
        while (position == end) {
            int count = in.read(buffer);
            if (count < 0) {
                return -1;
            }
            position = 0;
            end = count;
        }
        int next = buffer[position++] & 0xFF;
        if (next == '\n') {
            line++;
        }
        return next;
    }

    private static boolean isSyntax(int next) {
        return next == '\\' || next == '{' || next == '}';
    }

    private static boolean isDigit(int next) {
        return next >= '0' && next <= '9';
    }
}
