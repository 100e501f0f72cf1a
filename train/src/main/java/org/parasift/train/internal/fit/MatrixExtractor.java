package org.parasift.train.internal.fit;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.solver.FeatureMatrix;

/**
 * Extracts the features of labelled rows into a {@link FeatureMatrix}, tokenizing each article once. It runs in parallel, and the
 * result does not depend on the number of cores.
 */
public final class MatrixExtractor {
    private MatrixExtractor() {}

    /** The extracted rows, and the IDF learned from them if the recipe uses it. */
    record Extracted(FeatureMatrix rows, Optional<IdfTable> idf) {}

    /** Extracts the features before any weighting that is learned from all rows. */
    static FeatureMatrix counts(List<Example> examples, List<String> labels, Recipe recipe) {
        Weighting weighting = recipe.weighting();
        Recipe counts = weighting.idf() ? recipe.with(new Weighting(weighting.tf(), false, false)) : recipe;
        return extract(examples, labels, counts.compile());
    }

    /** Applies the recipe's weighting to counts, without modifying them. */
    static Extracted weigh(FeatureMatrix counts, Recipe recipe) {
        if (!recipe.weighting().idf()) {
            return new Extracted(counts, Optional.empty());
        }
        IdfTable idf = IdfTable.learned(counts.keys(), counts.frequency(), counts.size());
        Set<Long> denseKeys = recipe.compile(idf).denseKeys();
        boolean[] isDense = new boolean[counts.columns()];
        for (int c = 0; c < isDense.length && !denseKeys.isEmpty(); c++) {
            isDense[c] = denseKeys.contains(counts.keys()[c]);
        }
        return new Extracted(weigh(counts, isDense, idf, recipe.weighting().l2()), Optional.of(idf));
    }

    /** Applies IDF as the extractor does, so that texts are read only once. A row's dense features come last. */
    private static FeatureMatrix weigh(FeatureMatrix counts, boolean[] isDense, IdfTable idf, boolean l2) {
        float[] value = counts.value().clone();
        for (int r = 0; r < counts.size(); r++) {
            double squares = 0;
            int end = counts.start()[r];
            for (; end < counts.start()[r + 1] && !isDense[counts.column()[end]]; end++) {
                value[end] *= idf.weight(counts.column()[end]);
                squares += (double) value[end] * value[end];
            }
            double scale = l2 && squares > 0 ? 1 / Math.sqrt(squares) : 1;
            for (int i = counts.start()[r]; i < end; i++) {
                value[i] = (float) (value[i] * scale);
            }
        }
        return counts.with(value);
    }

    /** Returns a function from a row of counts to the features that an extractor with a given IDF finds in its text. */
    static IntFunction<FeatureBuffer> weighted(FeatureMatrix counts, Recipe recipe, Optional<IdfTable> idf) {
        Set<Long> denseKeys =
                idf.map(table -> recipe.compile(table).denseKeys()).orElse(Set.of());
        Weighting remaining =
                new Weighting(Weighting.Tf.COUNT, true, recipe.weighting().l2());
        return row -> {
            FeatureBuffer features = new FeatureBuffer();
            int end = counts.start()[row + 1];
            int i = counts.start()[row];
            for (; i < end && !denseKeys.contains(counts.keys()[counts.column()[i]]); i++) {
                features.add(counts.keys()[counts.column()[i]], counts.value()[i]);
            }
            idf.ifPresent(table -> features.weigh(remaining, table));
            for (; i < end; i++) {
                features.add(counts.keys()[counts.column()[i]], counts.value()[i]);
            }
            return features;
        };
    }

    /** Extracts the features of rows, one article at a time. */
    public static FeatureMatrix extract(List<Example> examples, List<String> labels, Extractor extractor) {
        int[] label = new int[examples.size()];
        int[] group = new int[examples.size()];
        for (int r = 0; r < label.length; r++) {
            Example example = examples.get(r);
            label[r] = labels.indexOf(example.label());
            if (label[r] < 0) {
                throw new IllegalArgumentException("label " + example.label() + " is not among " + labels);
            }
            boolean begins = r == 0 || !examples.get(r - 1).article().equals(example.article());
            group[r] = begins ? r : group[r - 1];
        }
        int[] bounds = FeatureMatrix.parts(group);
        int[] start = new int[examples.size() + 1];
        Part[] parts = IntStream.range(0, bounds.length - 1)
                .parallel()
                .mapToObj(p -> new Part(examples, group, bounds[p], bounds[p + 1], extractor, start))
                .toArray(Part[]::new);
        Arrays.parallelPrefix(start, Math::addExact);
        return join(labels, label, group, start, parts);
    }

    /** Collects the keys of the row with each index, as {@link TextScoreFitter#ofKeys} describes. */
    static FeatureMatrix ofKeys(List<String> labels, int[] label, IntFunction<long[]> keys) {
        int[] start = new int[label.length + 1];
        Part all = new Part();
        for (int r = 0; r < label.length; r++) {
            all.addNormalized(keys.apply(r));
            start[r + 1] = all.size;
        }
        return join(labels, label, IntStream.range(0, label.length).toArray(), start, new Part[] {all});
    }

    /** The features of consecutive rows. */
    private static final class Part {
        long[] keys = new long[1 << 12];
        float[] values = new float[1 << 12];
        int size;

        Part() {}

        /** Extracts each row {@code r} in a range, and stores its number of features in {@code sizes[r + 1]}. */
        Part(List<Example> examples, int[] group, int from, int to, Extractor extractor, int[] sizes) {
            FeatureBuffer vector = new FeatureBuffer();
            AnalyzedPage page = new AnalyzedPage();
            for (int r = from; r < to; r++) {
                Example example = examples.get(r);
                if (group[r] == r) {
                    page.open(example.article(), extractor.tokenizer());
                }
                extractor.extract(page, example.paragraph(), vector);
                add(vector);
                sizes[r + 1] = vector.size();
            }
        }

        private void add(FeatureBuffer vector) {
            reserve(vector.size());
            for (int i = 0; i < vector.size(); i++) {
                keys[size] = vector.key(i);
                values[size++] = vector.value(i);
            }
        }

        /** Sorts the keys of a row, and adds each distinct one. */
        private void addNormalized(long[] row) {
            Arrays.sort(row);
            reserve(row.length);
            float value = (float) (1 / Math.sqrt(row.length));
            for (int i = 0; i < row.length; i++) {
                if (i == 0 || row[i] != row[i - 1]) {
                    keys[size++] = row[i];
                }
                values[size - 1] += value;
            }
        }

        private void reserve(int more) {
            if (size + more > keys.length) {
                int capacity = Math.max(size + more, keys.length + keys.length / 2);
                keys = Arrays.copyOf(keys, capacity);
                values = Arrays.copyOf(values, capacity);
            }
        }
    }

    /** Joins the parts into one matrix, replacing keys with column numbers. */
    private static FeatureMatrix join(List<String> labels, int[] label, int[] group, int[] start, Part[] parts) {
        int[] column = new int[start[label.length]];
        float[] value = new float[column.length];
        KeyNumbers numbers = new KeyNumbers();
        int at = 0;
        for (Part part : parts) {
            System.arraycopy(part.values, 0, value, at, part.size);
            for (int i = 0; i < part.size; i++) {
                column[at++] = numbers.number(part.keys[i]);
            }
            part.keys = new long[0]; // release the part once it is copied
            part.values = new float[0];
        }
        long[] keys = numbers.sorted();
        int[] columnOf = new int[keys.length];
        for (int c = 0; c < keys.length; c++) {
            columnOf[numbers.number(keys[c])] = c;
        }
        Arrays.setAll(column, i -> columnOf[column[i]]);
        return new FeatureMatrix(labels, label, group, start, column, value, keys, null);
    }
}
