package org.parasift.classify.internal.format;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.parasift.classify.ModelFormatException;

/** Reads the bytes of a model file. Every size is checked against the remaining bytes before allocation. */
public final class ModelReader {
    private final ByteBuffer bytes;

    /** Whether the bytes are known to be valid, so that {@link #defer} need not read a part to find errors in it. */
    private final boolean trusted;

    /** Common to the readers of one file. */
    private final SharedKeys sharedKeys;

    public ModelReader(byte[] all, int end) {
        this(ByteBuffer.wrap(all, 0, end), false, new SharedKeys());
    }

    private ModelReader(ByteBuffer bytes, boolean trusted, SharedKeys sharedKeys) {
        this.sharedKeys = sharedKeys;
        this.bytes = bytes;
        this.trusted = trusted;
    }

    /** Returns a reader of the remaining bytes that defers parts. Only for the built-in model, which the build validates. */
    public ModelReader trusted() {
        return new ModelReader(bytes.slice(), true, sharedKeys);
    }

    boolean isTrusted() {
        return trusted;
    }

    /**
     * Reads a part that only some inputs need. A {@linkplain #trusted trusted} reader skips the part and reads it on first
     * use. Any other reader reads it now, so that a damaged file is refused before it is used.
     *
     * @param skip consumes the same bytes as {@code read}, without decoding them
     * @return a thread-safe supplier that always gives the same object
     */
    public <T> Supplier<T> defer(Consumer<ModelReader> skip, Function<ModelReader, T> read) {
        if (!trusted) {
            T part = read.apply(this);
            return () -> part;
        }
        int start = bytes.position();
        skip.accept(this);
        ByteBuffer skipped = bytes.slice(start, bytes.position() - start);
        return new Lazy<>(() -> {
            ModelReader from = new ModelReader(skipped.duplicate(), true, sharedKeys);
            T part = read.apply(from);
            from.end("a deferred part");
            return part;
        });
    }

    /** Skips a number of bytes. */
    public void skip(int count) {
        bytes.position(bytes.position() + count);
    }

    /** Skips the rest of the section. */
    public void skipRest() {
        skip(bytes.remaining());
    }

    /** Skips varints, each of which ends with its only byte below 128. */
    void skipVarints(int count) {
        byte[] all = bytes.array();
        int at = bytes.arrayOffset() + bytes.position();
        for (int left = count; left > 0; at++) {
            left -= ~all[at] >>> 31;
        }
        bytes.position(at - bytes.arrayOffset());
    }

    SharedKeys sharedKeys() {
        return sharedKeys;
    }

    /** Returns a view of the bytes that have not been read. */
    ByteBuffer rest() {
        return bytes.slice();
    }

    boolean hasMore() {
        return bytes.hasRemaining();
    }

    /** Consumes the next bytes and returns a reader limited to them. */
    ModelReader slice(int size, String what) {
        need(size, 1, what);
        ByteBuffer slice = bytes.slice(bytes.position(), size);
        skip(size);
        return new ModelReader(slice, trusted, sharedKeys);
    }

    int readByte(String what) {
        need(1, 1, what);
        return bytes.get() & 0xFF;
    }

    public int readInt(String what) {
        need(1, 4, what);
        return bytes.getInt();
    }

    /** Returns the next int without consuming it. */
    public int peekInt(String what) {
        need(1, 4, what);
        return bytes.getInt(bytes.position());
    }

    /** Reads varints: seven bits per byte, low bits first. */
    public long[] readVarints(int count, String what) {
        need(count, 1, what);
        long[] read = new long[count];
        byte[] all = bytes.array();
        int at = bytes.arrayOffset() + bytes.position();
        int end = bytes.arrayOffset() + bytes.limit();
        for (int i = 0; i < count; i++) {
            long number = 0;
            int next = -1;
            for (int shift = 0; next < 0; shift += 7) {
                if (at == end) {
                    throw new ModelFormatException(what + " " + i + " of " + count + " is cut off");
                }
                if (shift >= 63) {
                    throw new ModelFormatException(what + " has too many bytes");
                }
                next = all[at++];
                number |= (long) (next & 0x7F) << shift;
            }
            read[i] = number;
        }
        bytes.position(at - bytes.arrayOffset());
        return read;
    }

    public double readDouble(String what) {
        need(1, 8, what);
        return bytes.getDouble();
    }

    /** Reads a count and checks that enough bytes remain for that many items of at least {@code minSize} bytes. */
    public int readCount(long minSize, String what) {
        int count = readInt(what);
        need(count, Math.max(1, minSize), what);
        return count;
    }

    public long[] readLongs(int count, String what) {
        need(count, 8, what);
        long[] read = new long[count];
        bytes.asLongBuffer().get(read);
        skip(8 * count);
        return read;
    }

    public float[] readFloats(long count, String what) {
        need(count, 4, what);
        float[] read = new float[(int) count];
        bytes.asFloatBuffer().get(read);
        skip(4 * read.length);
        return read;
    }

    int[] readInts(int count, String what) {
        need(count, 4, what);
        int[] read = new int[count];
        bytes.asIntBuffer().get(read);
        skip(4 * count);
        return read;
    }

    public byte[] readBytes(long count, String what) {
        need(count, 1, what);
        byte[] read = new byte[(int) count];
        bytes.get(read);
        return read;
    }

    public double[] readDoubles(int count, String what) {
        need(count, 8, what);
        double[] read = new double[count];
        bytes.asDoubleBuffer().get(read);
        skip(8 * count);
        return read;
    }

    /** Reads a count, then that many bytes. */
    public byte[] readBlock(String what) {
        return readBytes(readInt(what), what);
    }

    public String readText(String what) {
        byte[] utf8 = readBlock(what);
        String text = new String(utf8, StandardCharsets.UTF_8);
        // Malformed bytes are replaced with U+FFFD, which does not encode to them again.
        if (text.indexOf('\uFFFD') >= 0 && !Arrays.equals(utf8, text.getBytes(StandardCharsets.UTF_8))) {
            throw new ModelFormatException(what + " is not UTF-8");
        }
        return text;
    }

    public List<String> readTexts(String what) {
        return readList(4, what, () -> readText(what));
    }

    /** Reads a count, then that many items of at least {@code minSize} bytes. */
    <T> List<T> readList(long minSize, String what, Supplier<T> item) {
        return IntStream.range(0, readCount(minSize, what))
                .mapToObj(i -> item.get())
                .toList();
    }

    public <K, V> SortedMap<K, V> readMap(long minSize, String what, Supplier<K> key, Supplier<V> value) {
        SortedMap<K, V> map = new TreeMap<>();
        for (int left = readCount(minSize, what); left > 0; left--) {
            map.put(key.get(), value.get());
        }
        return map;
    }

    /** Reads a byte and checks that it is below {@code choices}. */
    public int readChoice(int choices, String what) {
        int choice = readByte(what);
        if (choice >= choices) {
            throw new ModelFormatException(what + " " + choice + " is unknown to this version");
        }
        return choice;
    }

    void end(String what) {
        if (bytes.hasRemaining()) {
            throw new ModelFormatException(what + " has " + bytes.remaining() + " bytes too many");
        }
    }

    private void need(long count, long size, String what) {
        if (count < 0 || count > bytes.remaining() / size) {
            throw new ModelFormatException(what + ": " + count + " of " + size + " bytes each, but only "
                    + bytes.remaining() + " bytes are left");
        }
    }
}
