package org.parasift.features.internal.vectors;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * Pretrained vectors of words or {@linkplain Subwords subwords}, quantized to four bits per dimension. The vector of a text is
 * the sum of its entries' vectors, so the length of a vector is its weight. Immutable and thread-safe.
 *
 * <p>The table of a model from {@code train --encoder} has no rows. Its sentence encoder computes the vector of each text.
 */
public final class VectorTable {
    /** The name of the table that new models use. Models refer to a built-in table by name, so its contents never change. */
    public static final String BUILT_IN = "multilingual-2";

    /** The largest supported dimension. */
    public static final int MAX_DIMENSIONS = 4096;

    /** The built-in table that is stored whole. {@link #BUILT_IN} is stored as a {@link VectorPatch} to it. */
    private static final String BASE = "multilingual-1";

    private static final List<String> BUILT_IN_NAMES = List.of(BASE, BUILT_IN);

    /** The resource folder is no package name, so the module system does not hide it. */
    private static final String FOLDER = "META-INF/parasift/vectors/";

    /** The file signature, PSV1. */
    private static final int MAGIC = 0x50535631;

    private static final int HEADER_SIZE = 17;
    private static final int MAX_LEVEL = 7;

    private static final Map<String, VectorTable> LOADED = new ConcurrentHashMap<>();

    private final String name;
    private final byte[] bytes;
    private final int dimensions;
    private final long[] keys;
    private final float[] scales;
    /** The offset in {@link #bytes} of the first row. */
    private final int firstRow;

    private final DecodedRows decoded;
    private final Subwords subwords;
    private final @Nullable SentenceEncoder encoder;

    private VectorTable(SentenceEncoder encoder) {
        this.encoder = encoder;
        name = encoder.reference().tableName();
        dimensions = encoder.dimensions();
        bytes = new byte[0];
        keys = new long[0];
        scales = new float[0];
        firstRow = 0;
        decoded = new DecodedRows(0, dimensions);
        subwords = new Subwords(KeyTable.of(keys), false);
    }

    private VectorTable(String name, byte[] bytes) {
        this.name = name;
        this.bytes = bytes;
        this.encoder = null;
        ByteBuffer in = ByteBuffer.wrap(bytes);
        require(in.getInt() == MAGIC, "wrong signature");
        dimensions = in.getInt();
        require(dimensions >= 1 && dimensions <= MAX_DIMENSIONS, dimensions + " dimensions");
        int rows = in.getInt();
        boolean splitsWords = in.get() != 0;
        int textSize = in.getInt();
        require(
                rows >= 1 && textSize >= 0 && textSize + (long) rows * (Float.BYTES + rowSize()) == in.remaining(),
                "its size does not match its header");
        keys = keys(new String(bytes, in.position(), textSize, UTF_8).toCharArray(), rows);
        scales = new float[rows];
        in.position(in.position() + textSize).asFloatBuffer().get(scales);
        for (float scale : scales) {
            require(Math.abs(scale) < 1e9, "a vector is too long");
        }
        firstRow = in.position() + rows * Float.BYTES;
        decoded = new DecodedRows(rows, dimensions);
        subwords = new Subwords(KeyTable.of(keys), splitsWords);
    }

    /** Returns the key of each line. The last line has no line break. */
    private static long[] keys(char[] entries, int rows) {
        long[] keys = new long[rows];
        int start = 0;
        for (int row = 0; row < rows; row++) {
            int end = lineEnd(entries, start);
            require((end == entries.length) == (row == rows - 1), "the number of words does not match its header");
            keys[row] = Subwords.key(entries, start, end);
            start = end + 1;
        }
        return keys;
    }

    private static int lineEnd(char[] text, int start) {
        int end = start;
        while (end < text.length && text[end] != '\n') {
            end++;
        }
        return end;
    }

    /**
     * Returns the table {@value #BUILT_IN} in the {@code parasift-vectors} jar. The first call loads it.
     *
     * @return the shared table
     * @throws IllegalArgumentException if that jar is not on the class path
     */
    public static VectorTable builtIn() {
        return builtIn(BUILT_IN).orElseThrow();
    }

    /**
     * Looks up a table in the {@code parasift-vectors} jar, which also has those of earlier releases. The first call loads it.
     *
     * @param name {@code multilingual-1} or {@code multilingual-2}
     * @return the shared table, or empty for any other name
     * @throws IllegalArgumentException if that jar is not on the class path
     */
    public static Optional<VectorTable> builtIn(String name) {
        if (!BUILT_IN_NAMES.contains(name)) {
            return Optional.empty();
        }
        return Optional.of(LOADED.computeIfAbsent(name, VectorTable::load));
    }

    /**
     * Creates a table of whole words. A model that uses it stores it.
     *
     * @param words at least one word; no two may differ only in case
     * @param vectors one finite vector per word, all of the same dimension
     * @return the table
     * @throws IllegalArgumentException if these conditions are not met
     */
    public static VectorTable of(List<String> words, List<float[]> vectors) {
        require(!words.isEmpty() && words.size() == vectors.size(), "expected one vector per word");
        int dimensions = vectors.getFirst().length;
        Tokens tokens = new Tokens();
        byte[] text = words.stream()
                .map(word -> entry(word, tokens))
                .collect(Collectors.joining("\n"))
                .getBytes(UTF_8);
        ByteBuffer out =
                ByteBuffer.allocate(HEADER_SIZE + text.length + words.size() * (Float.BYTES + (dimensions + 1) / 2));
        out.putInt(MAGIC).putInt(dimensions).putInt(words.size());
        out.put((byte) 0).putInt(text.length).put(text);
        for (float[] vector : vectors) {
            require(vector.length == dimensions, "the vectors differ in dimension");
            out.putFloat(scale(vector));
        }
        for (float[] vector : vectors) {
            float scale = scale(vector);
            for (int d = 0; d < dimensions; d += 2) {
                int low = d + 1 < dimensions ? Math.round(vector[d + 1] / scale) : 0;
                out.put((byte) (Math.round(vector[d] / scale) << 4 | (low & 0xF)));
            }
        }
        return parse(out.array());
    }

    /**
     * Creates the table that stands for a sentence encoder in a recipe.
     *
     * @param encoder the encoder
     * @return a table without rows
     */
    public static VectorTable ofEncoder(SentenceEncoder encoder) {
        return new VectorTable(encoder);
    }

    /**
     * Restores a table from the result of {@link #toBytes}.
     *
     * @param bytes the serialized table
     * @return the table, named after its checksum
     * @throws IllegalArgumentException if the bytes are not a table
     */
    public static VectorTable parse(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        try {
            return new VectorTable("custom-" + Long.toHexString(checksum.getValue()), bytes.clone());
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("invalid vector table: it is truncated", e);
        }
    }

    /** {@return the name that identifies this table in a recipe} */
    public String name() {
        return name;
    }

    /** {@return whether this is a {@linkplain #builtIn(String) built-in} table} */
    public boolean isBuiltIn() {
        return BUILT_IN_NAMES.contains(name);
    }

    /**
     * {@return the sentence encoder that this table stands for, if any}
     */
    public Optional<SentenceEncoder> encoder() {
        return Optional.ofNullable(encoder);
    }

    /** {@return the dimension of the vectors} */
    public int dimensions() {
        return dimensions;
    }

    /** {@return the number of rows} */
    public int size() {
        return keys.length;
    }

    /**
     * {@return the {@linkplain Subwords#key key} of a row}
     *
     * @param row the row
     */
    public long key(int row) {
        return keys[row];
    }

    /** {@return the entries that are whole words, or the start of one} */
    public List<String> words() {
        if (bytes.length == 0) {
            return List.of();
        }
        int end = firstRow - keys.length * Float.BYTES;
        return new String(bytes, HEADER_SIZE, end - HEADER_SIZE, UTF_8)
                .lines()
                .filter(entry -> entry.length() > 1 && entry.charAt(0) == Subwords.WORD_START)
                .map(entry -> entry.substring(1))
                .toList();
    }

    /** {@return the vocabulary, which maps text to rows} */
    public Subwords subwords() {
        return subwords;
    }

    /**
     * Adds a multiple of a row's vector to an array.
     *
     * @param row the row
     * @param factor the multiple
     * @param into the array
     * @param at the index in {@code into} of the first dimension
     */
    public void add(int row, float factor, float[] into, int at) {
        float scale = factor * scales[row];
        int start = firstRow + row * rowSize();
        for (int pair = 0; pair < dimensions / 2; pair++) {
            int levels = bytes[start + pair];
            into[at + 2 * pair] += scale * (levels >> 4);
            into[at + 2 * pair + 1] += scale * (levels << 28 >> 28);
        }
        if (dimensions % 2 == 1) {
            into[at + dimensions - 1] += scale * (bytes[start + dimensions / 2] >> 4);
        }
    }

    /** Returns a row's vector, which must not be modified. It may be written to a spare array of the same dimension. */
    public float[] vector(int row, float[] spare) {
        float[] kept = decoded.get(row);
        return kept != null ? kept : decode(row, spare);
    }

    private float[] decode(int row, float[] into) {
        Arrays.fill(into, 0);
        add(row, 1, into, 0);
        decoded.offer(row, into);
        return into;
    }

    /** {@return the table in its file format} */
    public byte[] toBytes() {
        return bytes.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof VectorTable table
                && name.equals(table.name)
                && Arrays.equals(bytes, table.bytes)
                && Objects.equals(encoder, table.encoder);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }

    private int rowSize() {
        return (dimensions + 1) / 2;
    }

    private static VectorTable load(String name) {
        byte[] stored = resource(name);
        return new VectorTable(name, name.equals(BASE) ? stored : VectorPatch.apply(resource(BASE), stored));
    }

    private static byte[] resource(String name) {
        try (InputStream in = VectorTable.class.getClassLoader().getResourceAsStream(FOLDER + name + ".bin")) {
            if (in == null) {
                throw new IllegalArgumentException("the vector table " + name
                        + " is not on the class path (add the dependency org.parasift:parasift-vectors)");
            }
            return readAll(in);
        } catch (IOException e) {
            throw new UncheckedIOException("reading the built-in vectors", e);
        }
    }

    /** Reads into an array of the final size if the stream knows it, as that of a jar or a file does. */
    private static byte[] readAll(InputStream in) throws IOException {
        byte[] expected = new byte[in.available()];
        int size = in.readNBytes(expected, 0, expected.length);
        byte[] rest = in.readAllBytes();
        if (size == expected.length && rest.length == 0) {
            return expected;
        }
        return ByteBuffer.allocate(size + rest.length)
                .put(expected, 0, size)
                .put(rest)
                .array();
    }

    private static String entry(String word, Tokens tokens) {
        tokens.clear();
        Tokenizer.standard().tokenize(word, 0, word.length(), tokens);
        return tokens.size() > 0 && Subwords.isUnspaced(tokens.kind(0)) ? word : Subwords.WORD_START + word;
    }

    private static float scale(float[] vector) {
        float max = Float.MIN_NORMAL;
        for (float value : vector) {
            max = Math.max(max, Math.abs(value));
        }
        return max / MAX_LEVEL;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException("invalid vector table: " + problem);
        }
    }
}
