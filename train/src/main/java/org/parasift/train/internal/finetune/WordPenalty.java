package org.parasift.train.internal.finetune;

import java.util.HashMap;
import java.util.Map;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.sparse.FeatureBuffer;

/**
 * Penalizes the weight of a word in proportion to its frequency in story text, because changing it would move every story. The
 * frequencies come from the {@linkplain SampleParagraphs#STORY story sample}. Immutable and thread-safe.
 */
final class WordPenalty {
    private final Map<Long, Integer> paragraphs = new HashMap<>();

    WordPenalty(Extractor extractor) {
        AnalyzedPage page = new AnalyzedPage();
        FeatureBuffer words = new FeatureBuffer();
        SampleParagraphs.STORY.forEach(line -> {
            page.open(line, extractor.tokenizer());
            extractor.bags(page, 0, words);
            for (int i = 0; i < words.size(); i++) {
                paragraphs.merge(words.key(i), 1, Integer::sum);
            }
        });
    }

    /** Returns the factor for a feature's values and then for its fitted weight, which has this effect under an L2 penalty. */
    double factor(long key) {
        return 1 / Math.sqrt(1 + paragraphs.getOrDefault(key, 0));
    }
}
