package org.parasift.io.internal.stream;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.apache.commons.io.ByteOrderMark;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Phrase;

/**
 * Converts a stream to an ASCII-compatible encoding, so that lines and values can be found before decoding. UTF-16,
 * UTF-32 and explicitly named charsets become UTF-8; other bytes pass through to {@link TextDecoder}. A byte order mark
 * is removed. A named charset does not apply to a stream that begins as {@linkplain Utf8Evidence#refutes plain UTF-8}.
 */
public final class EncodedInput extends FilterInputStream {
    private static final int HEAD = 4;

    /** The number of bytes that can refute a named charset, as far as they are ready. */
    private static final int SAMPLE = 1 << 18;

    /** The mark of UTF-32LE begins with that of UTF-16LE. */
    private static final List<ByteOrderMark> MARKS = List.of(
            ByteOrderMark.UTF_8,
            ByteOrderMark.UTF_32LE,
            ByteOrderMark.UTF_32BE,
            ByteOrderMark.UTF_16LE,
            ByteOrderMark.UTF_16BE);

    private final boolean byteOrderMark;

    private final Charset charset;

    private EncodedInput(InputStream in, Charset charset, boolean byteOrderMark) {
        super(in);
        this.charset = charset;
        this.byteOrderMark = byteOrderMark;
    }

    /** Converts a stream from the charset of its byte order mark, or else from the one {@code named} by the user. */
    public static EncodedInput open(InputStream in, Optional<Charset> named) throws IOException {
        PushbackInputStream start = new PushbackInputStream(in, HEAD);
        byte[] head = start.readNBytes(HEAD);
        int mark = markLength(head);
        start.unread(head, mark, head.length - mark);
        Charset set = named.filter(any -> mark == 0)
                .map(Charsets::withControls)
                .or(() -> unicodeCharset(head))
                .orElse(StandardCharsets.UTF_8);
        InputStream rest = start;
        if (!set.name().contains("UTF")) {
            LookAhead ahead = new LookAhead(start, SAMPLE, _ -> !isReady(start));
            byte[] sample = ahead.head();
            set = Utf8Evidence.of(sample, 0, sample.length).refutes(set) ? StandardCharsets.UTF_8 : set;
            rest = ahead;
        }
        boolean passes = set.equals(StandardCharsets.UTF_8);
        return new EncodedInput(passes ? rest : new Transcoded(rest, set), set, mark > 0);
    }

    private static boolean isReady(InputStream in) {
        try {
            return in.available() > 0;
        } catch (IOException e) {
            return false; // the next read reports it
        }
    }

    /** Returns the length of the byte order mark with which a file begins, or 0. */
    public static int markLength(byte[] head) {
        return mark(head).map(ByteOrderMark::length).orElse(0);
    }

    /**
     * Returns the charset of a file's byte order mark. Without one, two characters with a zero byte each mean UTF-16, because
     * no other text contains NUL.
     */
    public static Optional<Charset> unicodeCharset(byte[] head) {
        return mark(head).map(mark -> Charset.forName(mark.getCharsetName())).or(() -> unmarkedUtf16(head));
    }

    private static Optional<ByteOrderMark> mark(byte[] head) {
        return MARKS.stream()
                .filter(mark ->
                        Arrays.equals(mark.getBytes(), 0, mark.length(), head, 0, Math.min(mark.length(), head.length)))
                .findFirst();
    }

    private static Optional<Charset> unmarkedUtf16(byte[] head) {
        if (head.length < HEAD) {
            return Optional.empty();
        }
        if (head[0] != 0 && head[1] == 0 && head[2] != 0 && head[3] == 0) {
            return Optional.of(StandardCharsets.UTF_16LE);
        }
        boolean big = head[0] == 0 && head[1] != 0 && head[2] == 0 && head[3] != 0;
        return big ? Optional.of(StandardCharsets.UTF_16BE) : Optional.empty();
    }

    /** Returns whether the first bytes of a file start with a signature. */
    public static boolean begins(byte[] head, int... with) {
        for (int i = 0; i < with.length; i++) {
            if (i >= head.length || head[i] != (byte) with[i]) {
                return false;
            }
        }
        return true;
    }

    /** {@return whether the stream started with a UTF-8 byte order mark} */
    public boolean byteOrderMark() {
        return byteOrderMark && !isTranscoded();
    }

    /** Returns whether the stream is converted from another charset rather than passed through. */
    public boolean isTranscoded() {
        return !charset.equals(StandardCharsets.UTF_8);
    }

    /** {@return the charset of the original stream} */
    public Charset charset() {
        return charset;
    }

    /** Returns whether the stream started with a byte order mark in any charset. */
    public boolean isMarked() {
        return byteOrderMark;
    }

    /** Returns the charset of the stream if anything shows it: a byte order mark, UTF-16, or the user, who has {@code named} one. */
    public Optional<Charset> knownCharset(Optional<Charset> named) {
        return byteOrderMark || isTranscoded() || named.isPresent() ? Optional.of(charset) : Optional.empty();
    }

    /** Adds a warning, now or later, if a file that is read in a single-byte charset has a line in UTF-8. */
    public void warnOfUtf8(Notices notices, String file) {
        if (in instanceof Transcoded transcoded) {
            transcoded.onUtf8 = line -> notices.add(
                    "UTF-8 was read as " + charset.name() + ", which garbles it; convert the rest of the file to UTF-8",
                    Phrase.line(file, line));
            transcoded.reportUtf8();
        }
    }

    /** Transcodes another charset to UTF-8. Malformed input becomes a byte that is also malformed in UTF-8. */
    private static final class Transcoded extends BulkInput {
        /** Replaces malformed input. Unlike U+FFFD, a lone surrogate is part of no text. */
        private static final String REPLACEMENT = "\uDC00";

        /** A byte that is invalid in UTF-8. */
        private static final byte MALFORMED = (byte) 0x81;

        private static final int CHARS = 1 << 13;

        private final Reader reader;
        private final CharsetEncoder encoder = StandardCharsets.UTF_8.newEncoder();
        private final char[] chars = new char[CHARS];
        private final ByteBuffer bytes = ByteBuffer.allocate(3 * CHARS).flip();
        private final Utf8Evidence evidence = new Utf8Evidence();
        private @Nullable LongConsumer onUtf8;

        Transcoded(InputStream in, Charset set) {
            CharsetDecoder decoder = set.newDecoder()
                    .onMalformedInput(CodingErrorAction.REPLACE)
                    .onUnmappableCharacter(CodingErrorAction.REPLACE)
                    .replaceWith(REPLACEMENT);
            this.reader = new InputStreamReader(Utf8Evidence.isSingleByte(set) ? measured(in) : in, decoder);
        }

        private InputStream measured(InputStream source) {
            return new BulkFilter(source) {
                @Override
                public int read(byte[] into, int from, int length) throws IOException {
                    int read = source.read(into, from, length);
                    evidence.add(into, from, from + read);
                    reportUtf8();
                    return read;
                }
            };
        }

        private void reportUtf8() {
            if (onUtf8 != null && evidence.firstLine() > 0) {
                onUtf8.accept(evidence.firstLine());
                onUtf8 = null;
            }
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            while (length > 0 && !bytes.hasRemaining()) {
                int read = reader.read(chars); // a decoder never splits a surrogate pair
                if (read < 0) {
                    return -1;
                }
                encode(CharBuffer.wrap(chars, 0, read));
            }
            int count = Math.min(length, bytes.remaining());
            bytes.get(into, offset, count);
            return count;
        }

        private void encode(CharBuffer text) {
            bytes.clear();
            while (encoder.encode(text, bytes, true).isError()) {
                text.get();
                bytes.put(MALFORMED);
            }
            bytes.flip();
        }

        @Override
        public int available() {
            return bytes.remaining();
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }
}
