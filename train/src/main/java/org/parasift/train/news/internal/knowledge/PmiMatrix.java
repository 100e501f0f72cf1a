package org.parasift.train.news.internal.knowledge;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.examples.NewsExamples;

/**
 * Computes the positive pointwise mutual information of words and their neighbours in prose (Church and Hanks 1990), with the
 * neighbours' frequencies smoothed by an exponent (Levy, Goldberg and Dagan 2015).
 */
final class PmiMatrix {
    /** Larger corpora are sampled by article, to save memory. */
    static final int MAX_WORDS = 1 << 24;

    /** Marks a paragraph boundary. */
    private static final int GAP = -1;

    /** The maximum distance between neighbours in a paragraph, ignoring uncounted words. */
    private final int window;

    private final double smoothing;
    private final int[] text;
    /** The positions of each word in the text. */
    private final int[][] positions;

    private final int[] times;
    private final int[] near;
    private int size;

    private PmiMatrix(List<int[][]> articles, int words, Settings settings) {
        window = settings.integer("word-vectors.window-size");
        smoothing = settings.number("word-vectors.smoothing-exponent");
        long length = articles.stream()
                .flatMap(Arrays::stream)
                .mapToLong(paragraph -> paragraph.length)
                .sum();
        int step = (int) (length / MAX_WORDS) + 1;
        text = NewsExamples.everyNth(articles, 0, step).stream()
                .flatMap(Arrays::stream)
                .flatMapToInt(paragraph -> IntStream.concat(IntStream.of(GAP), Arrays.stream(paragraph)))
                .toArray();
        int[] frequency = new int[words];
        Arrays.stream(text).filter(word -> word != GAP).forEach(word -> frequency[word]++);
        positions = Arrays.stream(frequency).mapToObj(int[]::new).toArray(int[][]::new);
        int[] filled = new int[words];
        for (int position = 0; position < text.length; position++) {
            int word = text[position];
            if (word != GAP) {
                positions[word][filled[word]++] = position;
            }
        }
        times = new int[words];
        near = new int[words];
    }

    /** Computes a matrix of {@code words} rows and columns from the zero-based word indexes of each article's paragraphs. */
    static SparseMatrix of(List<int[][]> articles, int words, Settings settings) {
        return new PmiMatrix(articles, words, settings).matrix(words);
    }

    private SparseMatrix matrix(int words) {
        double[] all = new double[words];
        double[] chance = new double[words];
        double sum = 0;
        int pairs = 0;
        for (int word = 0; word < words; word++) {
            count(word);
            pairs = Math.addExact(pairs, size);
            for (int i = 0; i < size; i++) {
                all[word] += times[near[i]];
            }
            chance[word] = StrictMath.pow(all[word], smoothing);
            sum += chance[word];
        }
        SparseMatrix matrix = new SparseMatrix(words, pairs);
        for (int word = 0; word < words; word++) {
            count(word);
            for (int i = 0; i < size; i++) {
                int other = near[i];
                double information = StrictMath.log(times[other] * sum / (chance[word] * all[other]));
                if (information > 0) {
                    matrix.add(other, (float) information);
                }
            }
            matrix.endRow();
        }
        return matrix;
    }

    /** Counts a word's neighbours, excluding itself. */
    private void count(int word) {
        while (size > 0) {
            times[near[--size]] = 0;
        }
        for (int position : positions[word]) {
            count(word, position, -1);
            count(word, position, 1);
        }
    }

    private void count(int word, int position, int step) {
        int end = position + (window + 1) * step;
        for (int at = position + step; at != end && at < text.length && text[at] != GAP; at += step) {
            int other = text[at];
            if (other != word && times[other]++ == 0) {
                near[size++] = other;
            }
        }
    }
}
