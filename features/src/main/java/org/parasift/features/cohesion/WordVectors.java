package org.parasift.features.cohesion;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.parasift.features.text.ContentWords;
import org.parasift.features.text.WordTable;

/**
 * Caches the vectors of an article's content words as floats. Words recur, so each is converted once, and the JIT
 * compiler vectorizes the addition of floats but not of bytes. Reusable and not thread-safe.
 */
final class WordVectors {
    /** Limits memory use. The vectors of further words are converted on every use. */
    private static final int MAX_CACHED = 1024;

    /** The vector of each word, from the table's cache or from {@link #own}. */
    private float[][] vectors = new float[0][];

    private float[][] own = new float[0][];
    private int dimensions;
    private int size;
    private float[] scratch = new float[0];
    private @Nullable WordTable table;

    void read(ContentWords content, WordTable from) {
        table = from;
        size = Math.min(MAX_CACHED, content.size());
        reserve(from.dimensions());
        // Touch both ends of every vector first, so that the cache misses overlap.
        for (int word = 0; word < size; word++) {
            int row = content.row(word);
            float[] ready = row < 0 ? null : from.ready(row);
            vectors[word] = ready == null ? own[word] : ready;
            if (row >= 0 && ready == null) {
                own[word][0] = from.number(row, 0);
                own[word][dimensions - 1] = from.number(row, dimensions - 1);
            }
        }
        for (int word = 0; word < size; word++) {
            if (content.row(word) >= 0 && vectors[word] == own[word]) {
                from.vector(content.row(word), own[word]);
            }
        }
    }

    /** Writes the vector of a paragraph: the sum of its words' vectors, in order. */
    void sum(ContentWords content, int p, float[] into) {
        Arrays.fill(into, 0);
        int end = content.end(p);
        int i = next(content, content.first(p), end);
        while (i < end) {
            float[] a = vector(content, i);
            i = next(content, i + 1, end);
            if (i == end || a == scratch || content.word(i) >= size) {
                DotProducts.add(a, into);
                continue;
            }
            float[] b = vector(content, i);
            i = next(content, i + 1, end);
            add(a, b, into);
        }
    }

    /** Returns the first position at or after {@code i} whose word has a vector. */
    private static int next(ContentWords content, int i, int end) {
        int place = i;
        while (place < end && content.row(content.word(place)) < 0) {
            place++;
        }
        return place;
    }

    private float[] vector(ContentWords content, int place) {
        int word = content.word(place);
        if (word < size) {
            return vectors[word];
        }
        Objects.requireNonNull(table).vector(content.row(word), scratch);
        return scratch;
    }

    private static void add(float[] a, float[] b, float[] into) {
        for (int d = 0; d < into.length; d++) {
            into[d] = into[d] + a[d] + b[d];
        }
    }

    private void reserve(int newDimensions) {
        if (dimensions != newDimensions) {
            dimensions = newDimensions;
            scratch = new float[dimensions];
            own = new float[0][];
        }
        if (own.length < size) {
            int known = own.length;
            own = Arrays.copyOf(own, Math.min(MAX_CACHED, Math.max(size, 2 * known)));
            vectors = own.clone();
            for (int word = known; word < own.length; word++) {
                own[word] = new float[dimensions];
            }
        }
    }
}
