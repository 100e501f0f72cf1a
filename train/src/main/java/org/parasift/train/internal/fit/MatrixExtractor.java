package org.parasift.train.internal.fit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.features.internal.hash.KeyTable;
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

    /** Extracts all features, before any weighting that is learned from all rows. */
    static FeatureMatrix counts(List<Example> examples, List<String> labels, Recipe recipe) {
        return extract(examples, labels, unweighted(recipe));
    }

    /** Extracts like {@link #counts}, but only the dense features and the {@linkplain CommonFeatures common} sparse ones. */
    static FeatureMatrix storableCounts(List<Example> examples, List<String> labels, Recipe recipe) {
        Extractor extractor = unweighted(recipe);
        CommonFeatures common = new CommonFeatures(examples);
        int[] group = groups(examples);
        MatrixBuilder matrix = collect(examples, group, extractor, common::add);
        long[] keys = matrix.keys();
        KeyTable dense = denseKeys(extractor);
        IntPredicate isKept = common.mayStore(keys).or(feature -> dense.row(keys[feature]) >= 0);
        return matrix.build(labels, indices(examples, labels), group, isKept);
    }

    private static Extractor unweighted(Recipe recipe) {
        Weighting weighting = recipe.weighting();
        return (weighting.idf() ? recipe.with(new Weighting(weighting.tf(), false, false)) : recipe).compile();
    }

    private static KeyTable denseKeys(Extractor extractor) {
        return KeyTable.of(
                extractor.denseKeys().stream().mapToLong(Long::longValue).toArray());
    }

    /** Applies the recipe's weighting to counts, without modifying them. */
    static Extracted weigh(FeatureMatrix counts, Recipe recipe) {
        if (!recipe.weighting().idf()) {
            return new Extracted(counts, Optional.empty());
        }
        IdfTable idf = IdfTable.learned(counts.keys(), counts.frequency(), counts.size());
        KeyTable dense = denseKeys(recipe.compile());
        boolean[] isDense = new boolean[counts.columns()];
        for (int c = 0; c < isDense.length; c++) {
            isDense[c] = dense.row(counts.keys()[c]) >= 0;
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
        int[] group = groups(examples);
        return collect(examples, group, extractor, (_, _) -> {})
                .build(labels, indices(examples, labels), group, _ -> true);
    }

    /** Returns the first row of each row's article. */
    private static int[] groups(List<Example> examples) {
        int[] group = new int[examples.size()];
        for (int r = 1; r < group.length; r++) {
            boolean begins =
                    !examples.get(r - 1).article().equals(examples.get(r).article());
            group[r] = begins ? r : group[r - 1];
        }
        return group;
    }

    private static int[] indices(List<Example> examples, List<String> labels) {
        Map<String, Integer> indexOfLabel = new HashMap<>();
        labels.forEach(name -> indexOfLabel.put(name, indexOfLabel.size()));
        int[] indices = new int[examples.size()];
        for (int r = 0; r < indices.length; r++) {
            String label = examples.get(r).label();
            indices[r] = indexOfLabel.getOrDefault(label, -1);
            if (indices[r] < 0) {
                throw new IllegalArgumentException("label " + label + " is not among " + labels);
            }
        }
        return indices;
    }

    private static MatrixBuilder collect(
            List<Example> examples, int[] group, Extractor extractor, MatrixBuilder.Observer observer) {
        int[] bounds = FeatureMatrix.parts(group);
        MatrixBuilder matrix = new MatrixBuilder(examples.size(), observer);
        IntStream.range(0, bounds.length - 1)
                .parallel()
                .forEach(p -> matrix.put(bounds[p], rows(examples, group, bounds[p], bounds[p + 1], extractor)));
        return matrix;
    }

    private static List<MatrixBuilder.Row> rows(
            List<Example> examples, int[] group, int from, int to, Extractor extractor) {
        List<MatrixBuilder.Row> rows = new ArrayList<>();
        FeatureBuffer vector = new FeatureBuffer();
        AnalyzedPage page = new AnalyzedPage();
        for (int r = from; r < to; r++) {
            Example example = examples.get(r);
            if (group[r] == r) {
                page.open(example.article(), extractor.tokenizer());
                page.setCells(example.metadata().columns());
            }
            extractor.extract(page, example.paragraph(), vector);
            rows.add(copy(vector));
        }
        return rows;
    }

    private static MatrixBuilder.Row copy(FeatureBuffer vector) {
        long[] keys = new long[vector.size()];
        float[] values = new float[keys.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = vector.key(i);
            values[i] = vector.value(i);
        }
        return new MatrixBuilder.Row(keys, values);
    }

    /** Collects the keys of the row with each index, as {@link TextScoreFitter#ofKeys} describes. */
    static FeatureMatrix ofKeys(List<String> labels, int[] label, IntFunction<long[]> keys) {
        MatrixBuilder matrix = new MatrixBuilder(label.length, (_, _) -> {});
        for (int r = 0; r < label.length; r++) {
            matrix.put(r, List.of(normalized(keys.apply(r))));
        }
        return matrix.build(labels, label, IntStream.range(0, label.length).toArray(), _ -> true);
    }

    /** Sorts the keys of a row, and sums the values of equal ones. */
    private static MatrixBuilder.Row normalized(long[] keys) {
        Arrays.sort(keys);
        long[] distinct = new long[keys.length];
        float[] values = new float[keys.length];
        float value = (float) (1 / Math.sqrt(keys.length));
        int size = 0;
        for (int i = 0; i < keys.length; i++) {
            if (i == 0 || keys[i] != keys[i - 1]) {
                distinct[size++] = keys[i];
            }
            values[size - 1] += value;
        }
        return new MatrixBuilder.Row(Arrays.copyOf(distinct, size), Arrays.copyOf(values, size));
    }
}
