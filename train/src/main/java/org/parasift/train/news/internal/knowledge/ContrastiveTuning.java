package org.parasift.train.news.internal.knowledge;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.parasift.features.Lexicon;
import org.parasift.train.internal.settings.Settings;

/**
 * Trains word vectors so that a paragraph is nearer to the rest of its own article than to other articles. In a batch, one
 * paragraph of each article has to find the rest of its article among those of all, by the softmax of cosines (InfoNCE: van den
 * Oord, Li and Vinyals 2018; on bags of words as in StarSpace: Wu et al. 2018), with AdaGrad (Duchi et al. 2011) and a falling
 * learning rate. Some batches have articles that are near each other, as hard negatives. The same articles, vectors and
 * seed give the same result.
 */
final class ContrastiveTuning {
    private static final int FEWEST_PARAGRAPHS = 4;
    private static final int FEWEST_ARTICLES = 16;

    private static final float FIRST_SQUARE = 1e-8f;
    private static final float SHORTEST = 1e-6f;

    private final int batchSize;
    private final double learningRate;
    private final double temperature;
    private final double keptWords;
    private final double hardBatches;
    private final int hardSampleSize;
    private final int contextParagraphs;
    private final int maxParagraphs;

    private final int[][][] articles;
    private final float[][] vectors;
    private final int dimensions;
    private final SplittableRandom random;
    private final float[][] gradients;
    private final float[][] squares;
    private final BitSet touched = new BitSet();

    private ContrastiveTuning(int[][][] articles, float[][] vectors, Settings settings, long seed) {
        this.batchSize = settings.integer("word-vectors.contrastive.batch-size");
        this.learningRate = settings.number("word-vectors.contrastive.learning-rate");
        this.temperature = settings.number("word-vectors.contrastive.temperature");
        this.keptWords = settings.number("word-vectors.contrastive.kept-word-fraction");
        this.hardBatches = settings.number("word-vectors.contrastive.hard-batch-fraction");
        this.hardSampleSize = settings.integer("word-vectors.contrastive.hard-sample-size");
        this.contextParagraphs = settings.integer("word-vectors.contrastive.context-paragraphs");
        this.maxParagraphs = settings.integer("word-vectors.contrastive.max-paragraphs");
        this.articles = articles;
        this.vectors = vectors;
        this.dimensions = vectors[0].length;
        this.random = new SplittableRandom(seed);
        this.gradients = new float[vectors.length][dimensions];
        this.squares = new float[vectors.length][dimensions];
        for (float[] row : squares) {
            Arrays.fill(row, FIRST_SQUARE);
        }
    }

    /**
     * Moves vectors in place, after they were scaled to a mean length of 1; with fewer than {@value #FEWEST_ARTICLES}
     * articles of {@value #FEWEST_PARAGRAPHS} paragraphs they are only scaled.
     *
     * @param articles of each the words of its prose paragraphs, as rows of {@code vectors}
     * @param epochs of about as many draws as there are paragraphs, of articles drawn evenly; 0 leaves the vectors as they are
     */
    static void tune(List<int[][]> articles, float[][] vectors, int epochs, Settings settings, long seed) {
        if (epochs == 0 || vectors.length == 0) {
            return;
        }
        double length = Arrays.stream(vectors)
                        .mapToDouble(row -> Math.sqrt(Lexicon.dot(row, row)))
                        .sum()
                / vectors.length;
        for (float[] row : vectors) {
            for (int d = 0; d < row.length && length > 0; d++) {
                row[d] /= (float) length;
            }
        }
        int[][][] some = articles.stream()
                .filter(article -> article.length >= FEWEST_PARAGRAPHS)
                .toArray(int[][][]::new);
        if (some.length >= FEWEST_ARTICLES) {
            new ContrastiveTuning(some, vectors, settings, seed).run(epochs);
        }
    }

    private void run(int epochs) {
        int draws = Arrays.stream(articles)
                .mapToInt(article -> Math.min(maxParagraphs, article.length))
                .sum();
        int steps = Math.max(1, draws / batchSize);
        for (int epoch = 0; epoch < epochs; epoch++) {
            float[][] directions = directions();
            for (int step = 0; step < steps; step++) {
                double done = (epoch * (double) steps + step) / ((double) epochs * steps);
                int[] batch =
                        random.nextDouble() < hardBatches ? nearestArticles(directions) : randomArticles(batchSize);
                addGradients(batch);
                step((float) (learningRate * (1 - done)));
            }
        }
    }

    private int[] randomArticles(int count) {
        return IntStream.range(0, count)
                .map(i -> random.nextInt(articles.length))
                .toArray();
    }

    /** Returns the nearest neighbours of one article within a random sample. */
    private int[] nearestArticles(float[][] directions) {
        float[] centre = directions[random.nextInt(articles.length)];
        int[] candidates = Arrays.stream(randomArticles(hardSampleSize * batchSize))
                .distinct()
                .toArray();
        float[] cosines = new float[articles.length];
        for (int candidate : candidates) {
            cosines[candidate] = Lexicon.dot(directions[candidate], centre);
        }
        return Arrays.stream(candidates)
                .boxed()
                .sorted(Comparator.comparingDouble((Integer candidate) -> -cosines[candidate])
                        .thenComparing(candidate -> candidate))
                .limit(batchSize)
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /** Returns the normalized sum of each article's word vectors. */
    private float[][] directions() {
        float[][] directions = new float[articles.length][dimensions];
        for (int a = 0; a < articles.length; a++) {
            embed(articles[a], directions[a]);
        }
        return directions;
    }

    /** Accumulates the gradients of matching each paragraph with the rest of its article. */
    private void addGradients(int[] batch) {
        TextVectors paragraphs = new TextVectors(batch.length);
        TextVectors rests = new TextVectors(batch.length);
        for (int i = 0; i < batch.length; i++) {
            int[][] article = articles[batch[i]];
            int own = random.nextInt(article.length);
            paragraphs.set(i, new int[][] {seen(article[own])});
            rests.set(i, others(article, own));
        }
        double[] shares = new double[batch.length];
        float[] products = new float[batch.length];
        float[][] transposed = new float[dimensions][batch.length];
        for (int j = 0; j < batch.length; j++) {
            for (int d = 0; d < dimensions; d++) {
                transposed[d][j] = rests.directions[j][d];
            }
        }
        for (int i = 0; i < batch.length; i++) {
            // For all rests at once, dimension by dimension, so that the compiler vectorizes the additions.
            Arrays.fill(products, 0);
            for (int d = 0; d < dimensions; d++) {
                add(paragraphs.directions[i][d], transposed[d], products);
            }
            double sum = 0;
            for (int j = 0; j < batch.length; j++) {
                // Cosines are at most 1, so this neither overflows nor vanishes.
                boolean counts = j == i || batch[j] != batch[i];
                shares[j] = counts ? StrictMath.exp(products[j] / temperature) : 0;
                sum += shares[j];
            }
            for (int j = 0; j < batch.length; j++) {
                float slope = (float) ((shares[j] / sum - (i == j ? 1 : 0)) / temperature);
                add(slope, rests.directions[j], paragraphs.slopes[i]);
                add(slope, paragraphs.directions[i], rests.slopes[j]);
            }
        }
        paragraphs.backpropagate();
        rests.backpropagate();
    }

    /** Samples an article's other paragraphs. */
    private int[][] others(int[][] article, int own) {
        List<int[]> others = new ArrayList<>(Arrays.asList(article));
        others.remove(own);
        for (int i = 0; i < contextParagraphs && others.size() > contextParagraphs; i++) {
            Collections.swap(others, i, i + random.nextInt(others.size() - i));
        }
        return others.stream().limit(contextParagraphs).map(this::seen).toArray(int[][]::new);
    }

    private int[] seen(int[] words) {
        int[] seen = new int[words.length];
        int size = 0;
        for (int word : words) {
            seen[size] = word;
            size += random.nextDouble() < keptWords ? 1 : 0;
        }
        return Arrays.copyOf(seen, size);
    }

    /** Takes one AdaGrad step. */
    private void step(float rate) {
        for (int word = touched.nextSetBit(0); word >= 0; word = touched.nextSetBit(word + 1)) {
            float[] vector = vectors[word];
            float[] gradient = gradients[word];
            float[] square = squares[word];
            for (int d = 0; d < dimensions; d++) {
                square[d] += gradient[d] * gradient[d];
                vector[d] -= rate * gradient[d] / (float) Math.sqrt(square[d]);
            }
            Arrays.fill(gradient, 0);
        }
        touched.clear();
    }

    /** Writes the sum of a text's word vectors, scaled to unit length, and returns its length before scaling. */
    private float embed(int[][] paragraphs, float[] into) {
        for (int[] words : paragraphs) {
            for (int word : words) {
                add(1, vectors[word], into);
            }
        }
        float length = (float) Math.sqrt(Lexicon.dot(into, into)) + SHORTEST;
        for (int d = 0; d < into.length; d++) {
            into[d] /= length;
        }
        return length;
    }

    private static void add(float factor, float[] from, float[] into) {
        for (int d = 0; d < into.length; d++) {
            into[d] += factor * from[d];
        }
    }

    /** The vectors of a batch's paragraphs, or of the rests of their articles, and the gradients on them. */
    private final class TextVectors {
        final float[][] directions;
        /** The gradient of the loss with respect to each text's direction. */
        final float[][] slopes;

        private final int[][][] words;
        private final float[] lengths;

        TextVectors(int size) {
            directions = new float[size][dimensions];
            slopes = new float[size][dimensions];
            words = new int[size][][];
            lengths = new float[size];
        }

        void set(int text, int[][] itsWords) {
            words[text] = itsWords;
            lengths[text] = embed(itsWords, directions[text]);
        }

        /** Adds the slopes to the gradients of the words; what is along the direction changes the length only, and so no cosine. */
        void backpropagate() {
            for (int text = 0; text < directions.length; text++) {
                float[] slope = slopes[text];
                add(-Lexicon.dot(directions[text], slope), directions[text], slope);
                for (int[] paragraph : words[text]) {
                    for (int word : paragraph) {
                        add(1 / lengths[text], slope, gradients[word]);
                        touched.set(word);
                    }
                }
            }
        }
    }
}
