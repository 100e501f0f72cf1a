package org.parasift.io.internal.stream;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/**
 * A single-byte charset of Windows as the Encoding Standard defines it: an unassigned byte from 0x80 to 0x9F is the
 * control character with that number.
 *
 * <p>No charset of the JDK can read what users call Latin-1. Its windows-1252 rejects 0x81, which crowd-sourced tables contain, and
 * its ISO 8859-1 silently turns curly quotes into control characters. Removal logs also need these bytes to be written back.
 */
final class WindowsCharset extends Charset {
    private static final char UNASSIGNED = '\uFFFD';
    private static final int FIRST_CONTROL = 0x80;
    private static final int LAST_CONTROL = 0x9F;

    /** The character of each byte. */
    private final String characters;

    WindowsCharset(Charset ofJava) {
        super(ofJava.name(), new String[0]);
        char[] table = new char[256];
        for (int b = 0; b < table.length; b++) {
            char decoded = new String(new byte[] {(byte) b}, ofJava).charAt(0);
            table[b] = decoded == UNASSIGNED && b <= LAST_CONTROL ? (char) b : decoded;
        }
        this.characters = new String(table);
    }

    @Override
    public boolean contains(Charset other) {
        return equals(other) || StandardCharsets.US_ASCII.equals(other);
    }

    @Override
    public CharsetDecoder newDecoder() {
        return new CharsetDecoder(this, 1, 1) {
            @Override
            protected CoderResult decodeLoop(ByteBuffer in, CharBuffer out) {
                while (in.hasRemaining() && out.hasRemaining()) {
                    char c = characters.charAt(in.get() & 0xFF);
                    if (c == UNASSIGNED) {
                        in.position(in.position() - 1);
                        return CoderResult.unmappableForLength(1);
                    }
                    out.put(c);
                }
                return in.hasRemaining() ? CoderResult.OVERFLOW : CoderResult.UNDERFLOW;
            }
        };
    }

    @Override
    public CharsetEncoder newEncoder() {
        return new CharsetEncoder(this, 1, 1) {
            @Override
            protected CoderResult encodeLoop(CharBuffer in, ByteBuffer out) {
                while (in.hasRemaining() && out.hasRemaining()) {
                    char c = in.get();
                    int b = c < FIRST_CONTROL ? c : characters.indexOf(c, FIRST_CONTROL);
                    if (b < 0 || c == UNASSIGNED) {
                        in.position(in.position() - 1);
                        return CoderResult.unmappableForLength(1);
                    }
                    out.put((byte) b);
                }
                return in.hasRemaining() ? CoderResult.OVERFLOW : CoderResult.UNDERFLOW;
            }
        };
    }
}
