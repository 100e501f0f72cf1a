package org.parasift.train.internal.fit;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureCollisionException;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;

/**
 * Recovers the names of features, for which training has only keys. It extracts the names of
 * all features of the given rows, which also detects key collisions.
 */
final class KeyNaming {
    private KeyNaming() {}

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

    /** A hash that is independent of the one that makes keys. */
    private static long hash(String name) {
        long hash = 1125899906842597L;
        for (int i = 0; i < name.length(); i++) {
            hash = 31 * hash + name.charAt(i);
        }
        return hash;
    }
}
