package org.parasift.train.internal.fit;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureCollisionException;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;

/**
 * Recovers the names of a model's highest-weighted features, for which the model has only keys. It extracts the names
 * of all features of the given rows, which also detects key collisions.
 */
public final class StrongestFeatures {
    /** The number of named features per label. */
    private static final int STRONGEST = 100;

    private StrongestFeatures() {}

    /**
     * Finds the names of features in the rows.
     *
     * @throws FeatureCollisionException if two names in the rows have the same key
     */
    static Map<Long, String> names(Recipe recipe, Set<Long> wanted, List<Example> examples) {
        TreeMap<Long, String> names = new TreeMap<>();
        // Keep only a hash of the other names, since there may be millions.
        KeyNumbers numbers = new KeyNumbers();
        long[] hashes = new long[1 << 12];
        Extractor extractor = recipe.compile();
        AnalyzedPage page = new AnalyzedPage();
        @Nullable Article open = null;
        for (Example example : examples) {
            if (!example.article().equals(open)) {
                open = example.article();
                page.open(open, extractor.tokenizer());
 page.setCells(example.metadata().columns());
            }
            KeyNames own = new KeyNames();
            extractor.extract(page, example.paragraph(), own);
            for (Map.Entry<Long, String> feature : own.byKey().entrySet()) {
                long key = feature.getKey();
                String name = feature.getValue();
                int known = numbers.size();
                int number = numbers.number(key);
                if (number == hashes.length) {
                    hashes = Arrays.copyOf(hashes, 2 * number);
                }
                if (number == known) {
                    hashes[number] = hash(name);
                } else if (hashes[number] != hash(name)) {
                    throw new FeatureCollisionException(key, earlier(key, name, examples, extractor), name);
                }
                if (wanted.contains(key)) {
                    names.put(key, name);
                }
            }
        }
        return names;
    }

    /** Returns the first name with this key other than {@code other}. Names are not stored, so they are extracted again. */
    private static String earlier(long key, String other, List<Example> examples, Extractor extractor) {
        for (Example example : examples) {
            KeyNames own = extractor.names(example.article().text(example.paragraph()));
            String name = own.byKey().get(key);
            if (name != null && !name.equals(other)) {
                return name;
            }
        }
        throw new IllegalStateException("key " + Long.toHexString(key) + " had another name than " + other);
    }

    /** Returns the keys of the highest-weighted features of each label, as the model stores them. */
    static Set<Long> keys(Model fitted) {
        ModelImpl model = ModelImpl.of(fitted);

        return IntStream.range(0, model.labels().size())
                .parallel()
                .boxed()
                .flatMap(label -> strongest(model, label).stream())
                .map(model::key)
                .collect(Collectors.toSet());
    }

    /** Returns the rows of the model that have the highest weights for a label. */
    private static Collection<Integer> strongest(ModelImpl model, int label) {
        // A min-heap by weight; in a tie, the later row is evicted first.
        PriorityQueue<Integer> strongest =
                new PriorityQueue<>(Comparator.comparingDouble((Integer row) -> model.weight(row, label))
                        .thenComparing(Comparator.reverseOrder()));
        double least = Double.NEGATIVE_INFINITY;
        for (int row = 0; row < model.size(); row++) {
            if (strongest.size() < STRONGEST || model.weight(row, label) > least) {
                strongest.add(row);
                if (strongest.size() > STRONGEST) {
                    strongest.remove();
                }
                least = model.weight(strongest.element(), label);
            }
        }
        return strongest;
    }

    /** A hash that is independent of the one that makes keys. */
    private static long hash(String name) {
        long hash = 1125899906842597L;
        for (int i = 0; i < name.length(); i++) {
            hash = 31 * hash + name.charAt(i);
        }
        return hash;
    }
}
