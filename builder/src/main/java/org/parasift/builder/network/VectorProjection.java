package org.parasift.builder.network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.parasift.classify.internal.parts.network.RowProducts;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.network.QuantizedRows;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/** Shortens pretrained vectors to the principal components of real paragraphs, and quantizes them. Deterministic. */
final class VectorProjection {
    private static final int KEY_BITS = 40;
    private static final int BITS = 2;
    private static final int ITERATIONS = 30;

    private final VectorTable table;
    private final int dimensions;
    private final RowProducts products = new RowProducts();

    /** The sum of the outer products of the paragraphs' vectors. */
    private final float[][] moments;

    private double lengths;
    private long subwords;

    private VectorProjection(VectorTable table) {
        this.table = table;
        this.dimensions = table.dimensions();
        this.moments = new float[dimensions][dimensions];
    }

    /** Returns vectors of {@code size} dimensions that preserve most of the differences between some paragraphs. */
    static SubwordVectors of(VectorTable table, List<String> paragraphs, int size) {
        VectorProjection projection = new VectorProjection(table);
        paragraphs.forEach(projection::add);
        return projection.project(projection.components(size));
    }

    private void add(String paragraph) {
        char[] chars = paragraph.toCharArray();
        Tokens tokens = new Tokens();
        Tokenizer.standard().tokenize(chars, 0, Tokenizer.normalize(chars, 0, chars.length), tokens);
        float[] sum = new float[dimensions];
        table.subwords().split(chars, tokens, 0, tokens.size(), (row, start, end) -> {
            table.add(row, 1, sum, 0);
            lengths += length(vector(row));
            subwords++;
        });
        scale(sum, 1 / (length(sum) + 1e-6));
        for (int i = 0; i < dimensions; i++) {
            for (int j = 0; j < dimensions; j++) {
                moments[i][j] += sum[i] * sum[j];
            }
        }
    }

    /**
     * Finds the leading eigenvectors by orthogonal iteration. Each is divided by the fourth root of its eigenvalue, so that
     * what all news has in common counts less.
     */
    private float[][] components(int size) {
        SplittableRandom random = new SplittableRandom(0);
        float[][] components = new float[size][dimensions];
        for (float[] component : components) {
            for (int i = 0; i < dimensions; i++) {
                component[i] = (float) random.nextDouble(-1, 1);
            }
        }
        double[] eigenvalues = new double[size];
        for (int iteration = 0; iteration < ITERATIONS; iteration++) {
            for (int c = 0; c < size; c++) {
                float[] next = new float[dimensions];
                products.add(components[c], moments, dimensions, next, dimensions);
                for (int earlier = 0; earlier < c; earlier++) {
                    float overlap = (float) dot(next, components[earlier]);
                    for (int i = 0; i < dimensions; i++) {
                        next[i] -= overlap * components[earlier][i];
                    }
                }
                eigenvalues[c] = length(next) + 1e-6;
                scale(next, 1 / eigenvalues[c]);
                components[c] = next;
            }
        }
        for (int c = 0; c < size; c++) {
            scale(components[c], Math.sqrt(Math.sqrt(eigenvalues[size - 1] / eigenvalues[c])));
        }
        return components;
    }

    private SubwordVectors project(float[][] components) {
        long[] keys = new long[table.size()];
        Arrays.setAll(keys, row -> table.key(row) & KeyTable.high(KEY_BITS));
        List<Integer> rows = new ArrayList<>();
        for (int row : KeyTable.order(keys)) {
            // Of two subwords whose shortened keys collide, the earlier one is more frequent.
            if (rows.isEmpty() || keys[rows.getLast()] != keys[row]) {
                rows.add(row);
            }
        }
        float[][] byDimension = new float[dimensions][components.length];
        for (int i = 0; i < dimensions; i++) {
            for (int c = 0; c < components.length; c++) {
                byDimension[i][c] = components[c][i];
            }
        }
        double meanLength = (lengths + 1) / (subwords + 1);
        float[] weights = new float[rows.size()];
        float[][] projected = new float[rows.size()][components.length];
        float heaviest = 0;
        for (int i = 0; i < weights.length; i++) {
            float[] vector = vector(rows.get(i));
            scale(vector, 1 / meanLength);
            weights[i] = (float) length(vector);
            heaviest = Math.max(heaviest, weights[i]);
            products.add(vector, byDimension, dimensions, projected[i], components.length);
        }
        long[] sorted = rows.stream().mapToLong(row -> keys[row]).toArray();
        return new SubwordVectors(
                IdfTable.compact(sorted, weights, new IdfTable.Steps(KEY_BITS, 0, heaviest / 255)),
                QuantizedRows.of(weights.length, components.length, BITS, row -> projected[row]));
    }

    private float[] vector(int row) {
        float[] vector = new float[dimensions];
        table.add(row, 1, vector, 0);
        return vector;
    }

    private static double length(float[] vector) {
        return Math.sqrt(dot(vector, vector));
    }

    private static double dot(float[] first, float[] second) {
        double sum = 0;
        for (int i = 0; i < first.length; i++) {
            sum += first[i] * second[i];
        }
        return sum;
    }

    private static void scale(float[] vector, double factor) {
        for (int i = 0; i < vector.length; i++) {
            vector[i] *= (float) factor;
        }
    }
}
