package org.parasift.token;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Holds a copy of the piece being tokenized, so the scanners work on one representation for all input types. It grows
 * as needed and never shrinks. Not thread-safe.
 */
final class TextBuffer {
    /** Reads eight bytes as a little-endian long. */
    static final VarHandle EIGHT = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** The top bit of each of eight bytes. */
    static final long TOP = 0x8080808080808080L;

    /** Keeps the piece and its derived data in the L1 cache: 502 MB/s on ASCII news, against 472 MB/s with 8192. */
    private static final int SIZE = 2048;

    /** Extra space after the text, because the scanners read whole blocks. */
    private static final int PADDING = 64;

    /** The number of characters looked up at a time. */
    private static final int GROUP = 32;

    char[] chars = new char[SIZE + PADDING];

    /** The characters as bytes, in the ranges that {@link #narrow} has converted. */
    byte[] bytes = new byte[SIZE + PADDING];

    /**
     * Describes the last {@link #decode}: its first offset, its ASCII prefix length, and the offset of each later
     * character.
     */
    private int firstByte;

    private int asciiChars;
    private int[] byteOffsets = new int[0];

    /** The position of each character before {@link #normalize}. */
    private int[] sources = new int[0];

    private final CharsetDecoder ascii = StandardCharsets.US_ASCII.newDecoder();
    private final CharsetEncoder latin1 = StandardCharsets.ISO_8859_1.newEncoder();
    private CharBuffer charBuffer = CharBuffer.wrap(chars);
    private ByteBuffer byteBuffer = ByteBuffer.wrap(bytes);

    /** Returns the number of characters that fit. */
    int capacity() {
        return chars.length - PADDING;
    }

    /** Doubles the capacity. */
    void grow() {
        chars = Arrays.copyOf(chars, capacity() * 2 + PADDING);
        bytes = new byte[chars.length];
        charBuffer = CharBuffer.wrap(chars);
        byteBuffer = ByteBuffer.wrap(bytes);
    }

    /**
     * Converts a range to {@link #bytes}. ASCII is unchanged, apostrophes become {@code '}, and other characters get
     * the top bit. The JDK's encoder is used because it is vectorized and a plain loop is not. It stops at a character
     * above U+00FF; since those occur in clusters, the next group is then looked up individually.
     */
    void narrow(int from, int to) {
        for (int at = from; at < to; ) {
            at = encode(at, to);
            for (int end = Math.min(at + GROUP, to); at < end; at++) {
                char folded = Characters.FOLD[chars[at]];
                bytes[at] = (byte) Math.min(folded, 0x80);
            }
        }
    }

    /** Copies characters up to U+00FF unchanged and returns the offset after the last one. */
    private int encode(int from, int to) {
        charBuffer.limit(to).position(from);
        byteBuffer.limit(to).position(from);
        latin1.reset();
        latin1.encode(charBuffer, byteBuffer, true);
        return charBuffer.position();
    }

    /** Applies {@link TextNormalizer} to a range and returns its new end. */
    int normalize(int from, int to) {
        if (TextNormalizer.firstMark(chars, from, to) == to) {
            return to;
        }
        if (sources.length < chars.length) {
            sources = new int[chars.length];
        }
        return TextNormalizer.normalize(chars, from, to, sources);
    }

    /** Returns the position of a character before normalization. */
    int source(int at) {
        return sources[at];
    }

    /** Copies as many characters as fit to the start of the buffer and returns their number. */
    int copy(CharSequence text, int start, int textEnd) {
        int end = start + Math.min(textEnd - start, capacity());
        text.getChars(start, end, chars, 0);
        return end - start;
    }

    /** As {@link #copy(CharSequence, int, int)}. */
    int copy(char[] text, int start, int end) {
        int length = Math.min(end - start, capacity());
        System.arraycopy(text, start, chars, 0, length);
        return length;
    }

    /**
     * Decodes UTF-8 into the start of the buffer until it is full or the input ends. The JDK's vectorized decoder
     * handles the ASCII prefix; the rest is decoded one character at a time, and its byte offsets are recorded.
     *
     * @return the number of characters in the high 32 bits, and the offset after the last byte read in the low 32
     */
    long decode(byte[] utf8, int start, int end) {
        int room = capacity() - 1;
        int count = widen(utf8, start, Math.min(end - start, room));
        int at = start + count;
        firstByte = start;
        asciiChars = count;
        if (at < end && count < room && byteOffsets.length < chars.length) {
            byteOffsets = new int[chars.length];
        }
        while (at < end && count < room) {
            byteOffsets[count] = at;
            int b = utf8[at];
            if (b >= 0) {
                chars[count++] = (char) b;
                at++;
            } else if (b >= (byte) 0xC2 && b < (byte) 0xE0 && at + 1 < end && utf8[at + 1] < (byte) 0xC0) {
                chars[count++] = (char) ((b & 0x1F) << 6 | (utf8[at + 1] & 0x3F)); // most letters beyond ASCII
                at += 2;
            } else {
                long step = Utf8.decode(utf8, at, end);
                count += Character.toChars(Utf8.codePoint(step), chars, count);
                at += Utf8.length(step);
            }
        }
        if (count > asciiChars) {
            byteOffsets[count] = at;
        }
        return (long) count << 32 | at;
    }

    /** Copies the ASCII prefix to the start of the buffer and returns its length. */
    private int widen(byte[] utf8, int start, int length) {
        System.arraycopy(utf8, start, bytes, 0, length);
        byteBuffer.limit(length).position(0);
        charBuffer.limit(length).position(0);
        ascii.reset();
        ascii.decode(byteBuffer, charBuffer, true);
        return charBuffer.position();
    }

    /** Returns the byte offset of a decoded character, or of the end of the decoded text. */
    int byteOffset(int at) {
        return at <= asciiChars ? firstByte + at : byteOffsets[at];
    }
}
