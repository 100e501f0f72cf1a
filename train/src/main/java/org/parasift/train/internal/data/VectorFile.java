package org.parasift.train.internal.data;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.wording.JavaWording;

/**
 * Reads word vectors in the text format of word2vec, fastText ({@code .vec}) and GloVe: an optional header with the number
 * of words and the dimension, then one word and its numbers per line. The file may be compressed.
 *
 * <p>These tools list frequent words first. Of words that differ only in case, the first is therefore used, and reading
 * stops after {@value #MAX_WORDS} words or {@value #MAX_VALUES} numbers.
 */
public final class VectorFile {
    /** The maximum number of words that are read. */
    public static final int MAX_WORDS = 200_000;

    /** The maximum number of values that are read: {@link #MAX_WORDS} words of 300 dimensions. */
    public static final int MAX_VALUES = 60_000_000;

    private static final int MAX_LINE_BYTES = 1 << 18;

    /** A smaller file is probably a selection of words, for which order and mean say nothing about frequency. */
    private static final int MIN_RANKED_WORDS = 5_000;

    /** The word of this rank has half the weight of a rare word. */
    private static final float HALF_WEIGHT_RANK = 100;

    /** A value is held as a float, and twice in 4 bits while the table is built. */
    private static final int BYTES_PER_VALUE = 5;

    private static final int BYTES_PER_WORD = 150;

    private static final String SEPARATORS = " \t\r\uFEFF";
    private static final Pattern NO_WORD = Pattern.compile("\\uFEFF*[ \\t\\r]");

    /** The signatures of ZIP, 7z, RAR and tar, within the first {@link #HEAD_BYTES} bytes read as ISO 8859-1. */
    private static final Pattern ARCHIVE = Pattern.compile("(?s)PK\\x03\\x04|7z\\xBC\\xAF|Rar!\\x1A|.{256}\\x00ustar");

    /** The header of word2vec's formats, and later a control character, which the bytes of floats soon contain. */
    private static final Pattern BINARY = Pattern.compile("(?s)\\d+ \\d+\\n.*[\\x00-\\x08\\x0E-\\x1F]");

    private static final int HEAD_BYTES = 512;

    /** Vectors of the right language cover far more of a text than this. */
    private static final double LOW_COVERAGE = 0.5;

    private static final String FORMAT = "a word2vec or fastText text file";

    private final String name;
    private final List<String> words = new ArrayList<>();
    private final List<float[]> vectors = new ArrayList<>();
    private final Set<Long> keys = new HashSet<>();
    private final byte[] buffer = new byte[MAX_LINE_BYTES];
    private final long heap;
    private long line;
    private int dimensions;

    private VectorFile(String name, long heap) {
        this.name = name;
        this.heap = heap;
    }

    /**
     * Reads a file. The vectors are scaled to equal length, and those of a large file are also centred and weighted by rank.
     *
     * @param warnings receives a message if part of the file is skipped
     * @throws InputException if the file is malformed, or too large for the heap
     */
    public static VectorTable read(Path file, Consumer<String> warnings) throws IOException {
        return read(file, Runtime.getRuntime().maxMemory(), warnings);
    }

    /** Reads a file, unless its vectors need more than {@code heap} bytes. */
    static VectorTable read(Path file, long heap, Consumer<String> warnings) throws IOException {
        try (InputStream raw = Files.newInputStream(file);
                InputStream in =
                        new BufferedInputStream(Decompression.open(raw, file.toString(), Decompression.USUAL_RATIO))) {
            return new VectorFile(file.toString(), heap).read(in, warnings);
        }
    }

    /** Like {@link #read(Path, Consumer)}, and also warns if most words of the training data have no vector. */
    public static VectorTable read(Path file, List<Article> data, Consumer<String> warnings) throws IOException {
        VectorTable table = read(file, warnings);
        double coverage = VectorCoverage.of(table, data);
        if (coverage < LOW_COVERAGE) {
            warnings.accept(
                    file + ": the vectors cover only " + (int) (100 * coverage) + "% of the training text; check their"
                            + " language, and that the entries are plain words without a prefix or tag");
        }
        return table;
    }

    private VectorTable read(InputStream in, Consumer<String> warnings) throws IOException {
        in.mark(HEAD_BYTES);
        String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        in.reset();
        if (ARCHIVE.matcher(head).lookingAt()) {
            throw new InputException(
                    name, 0, "an archive", FORMAT + "; unpack it and pass the .vec or .txt file inside");
        }
        try {
            return readText(in, warnings);
        } catch (InputException e) {
            if (words.isEmpty() && BINARY.matcher(head).lookingAt()) {
                throw new InputException(
                        name,
                        line,
                        "binary data, as in word2vec's .bin format",
                        FORMAT + "; convert it with gensim's save_word2vec_format(binary=False)");
            }
            throw e;
        }
    }

    private VectorTable readText(InputStream in, Consumer<String> warnings) throws IOException {
        long announced = -1;
        long rows = 0;
        for (int length = readLine(in); length >= 0; length = readLine(in)) {
            String text = new String(buffer, 0, length, StandardCharsets.UTF_8);
            List<String> fields = fields(text);
            if (fields.isEmpty()) {
                continue;
            }
            if (dimensions == 0
                    && fields.size() == 2
                    && String.join(" ", fields).matches("\\d{1,18} \\d{1,9}")) {
                announced = Long.parseLong(fields.get(0));
                setDimensions(Integer.parseInt(fields.get(1)));
            } else if (words.size() == MAX_WORDS || (words.size() + 1L) * dimensions > MAX_VALUES) {
                warnings.accept(name + ":" + line + ": using only the first " + words.size() + " distinct words");
                return table();
            } else if (hasBlankWord(text, fields)) {
                rows++;
            } else {
                add(fields);
                requireMemory();
                rows++;
            }
        }
        if (words.isEmpty()) {
            throw new InputException(name, 0, "no word vectors", FORMAT);
        }
        if (rows < announced) {
            warnings.accept(name + ": the header announces " + announced + " words, but the file has only " + rows);
        }
        return table();
    }

    private static List<String> fields(String line) {
        List<String> fields = new ArrayList<>();
        for (StringTokenizer tokens = new StringTokenizer(line, SEPARATORS); tokens.hasMoreTokens(); ) {
            fields.add(tokens.nextToken());
        }
        return fields;
    }

    /** Stops before the heap is full, because the garbage collector would slow the last lines down for minutes. */
    private void requireMemory() {
        if (words.size() * ((long) dimensions * BYTES_PER_VALUE + BYTES_PER_WORD) > heap) {
            Phrase remedy =
                    Phrase.clauses(", or ", Phrase.LARGER_HEAP, Phrase.of("use only the first lines of the file"));
            Problem problem = Problem.of("too many vectors for a heap of " + (heap >> 20) + " MB")
                    .withRemedy(remedy);
            throw CorpusChecks.invalid(name, line, problem, JavaWording.FILES);
        }
    }

    /** Returns whether a line has only numbers, because its word is whitespace. No token could match such an entry. */
    private boolean hasBlankWord(String text, List<String> fields) {
        return NO_WORD.matcher(text).lookingAt()
                && (dimensions == 0 || fields.size() == dimensions)
                && fields.stream().allMatch(field -> Float.isFinite(number(field)));
    }

    /** Reads a line into the buffer and returns its length, or -1 at the end of the file. */
    private int readLine(InputStream in) throws IOException {
        line++;
        int length = 0;
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                return length == 0 ? -1 : length;
            }
            if (next == 0) {
                throw new InputException(name, line, "binary data", FORMAT + ", such as .vec rather than .bin");
            }
            if (length == buffer.length) {
                throw new InputException(name, line, "a line of over " + MAX_LINE_BYTES + " bytes", FORMAT);
            }
            buffer[length++] = (byte) next;
        }
        return length;
    }

    private void setDimensions(int count) {
        if (count < 1 || count > VectorTable.MAX_DIMENSIONS) {
            throw new InputException(
                    name, line, count + " dimensions", "1 to " + VectorTable.MAX_DIMENSIONS + ", in " + FORMAT);
        }
        dimensions = count;
    }

    private void add(List<String> fields) {
        if (dimensions == 0) {
            setDimensions(fields.size() - 1);
        }
        // GloVe has a few words that contain spaces.
        int first = fields.size() - dimensions;
        if (first < 1 || (first > 1 && Float.isFinite(number(fields.get(first - 1))))) {
            String found = fields.size() - 1 + " numbers after " + Quoting.quote(fields.getFirst());
            throw new InputException(name, line, found, Integer.toString(dimensions));
        }
        float[] vector = new float[dimensions];
        for (int d = 0; d < dimensions; d++) {
            vector[d] = number(fields.get(first + d));
            if (!Float.isFinite(vector[d])) {
                String found = "value " + Quoting.quote(fields.get(first + d));
                throw new InputException(name, line, found, "a finite number, in " + FORMAT);
            }
        }
        String word = String.join(" ", fields.subList(0, first));
        if (keys.add(Tokenizer.hash(word))) {
            words.add(word);
            vectors.add(vector);
        }
    }

    private static float number(String field) {
        try {
            return Float.parseFloat(field);
        } catch (NumberFormatException e) {
            return Float.NaN;
        }
    }

    private VectorTable table() {
        boolean ranked = words.size() >= MIN_RANKED_WORDS;
        double[] mean = new double[dimensions];
        for (float[] vector : vectors) {
            rescale(vector, 1);
            Arrays.setAll(mean, d -> mean[d] + vector[d] / (double) vectors.size());
        }
        for (int rank = 1; ranked && rank <= vectors.size(); rank++) {
            float[] vector = vectors.get(rank - 1);
            for (int d = 0; d < dimensions; d++) {
                vector[d] -= (float) mean[d];
            }
            rescale(vector, rank / (rank + HALF_WEIGHT_RANK));
        }
        return VectorTable.of(words, vectors);
    }

    private static void rescale(float[] vector, double length) {
        double squares = 0;
        for (float value : vector) {
            squares += (double) value * value;
        }
        for (int d = 0; d < vector.length && squares > 0; d++) {
            vector[d] = (float) (vector[d] * length / Math.sqrt(squares));
        }
    }
}
