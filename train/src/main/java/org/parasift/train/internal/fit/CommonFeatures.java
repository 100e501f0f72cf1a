package org.parasift.train.internal.fit;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.text.Hashes;

/**
 * Finds the features that a model may name. The names of rarer ones would quote the training data: a sentence can be put
 * together from its word pairs. An article counts as one text, and so do the copies of a text.
 */
final class CommonFeatures {
    private static final int MIN_TEXTS = 3;

    private final KeyNumbers numbers = new KeyNumbers();
    private final LongStream.Builder common = LongStream.builder();

    // By feature: the number of texts that have it, and the last of them, counted from 1.
    private int[] texts = new int[1 << 12];
    private int[] lastText = new int[1 << 12];

    private CommonFeatures() {}

    /** Implements {@link StrongestFeatures#nameable}. */
    static LongPredicate in(List<Example> rows, IntFunction<LongStream> keys) {
        CommonFeatures counts = new CommonFeatures();
        Set<Long> seen = new HashSet<>();
        boolean isNew = false;
        for (int row = 0; row < rows.size(); row++) {
            Article article = rows.get(row).article();
            if (row == 0 || !article.equals(rows.get(row - 1).article())) {
                isNew = seen.add(Hashes.ofText(article.text()));
            }
            if (isNew) {
                keys.apply(row).forEach(key -> counts.add(key, seen.size()));
            }
        }
        long[] sorted = counts.common.build().sorted().toArray();
        return key -> Arrays.binarySearch(sorted, key) >= 0;
    }

    private void add(long key, int text) {
        int feature = numbers.number(key);
        if (feature == texts.length) {
            texts = Arrays.copyOf(texts, 2 * feature);
            lastText = Arrays.copyOf(lastText, 2 * feature);
        }
        if (lastText[feature] != text) {
            lastText[feature] = text;
            texts[feature]++;
            if (texts[feature] == MIN_TEXTS) {
                common.add(key);
            }
        }
    }
}
