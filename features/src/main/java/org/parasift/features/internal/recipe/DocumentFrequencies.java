package org.parasift.features.internal.recipe;

import java.util.Arrays;
import java.util.Objects;
import org.parasift.features.internal.hash.DistinctKeys;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.sparse.Weighting;

/** Counts the texts that contain each sparse feature. Training takes the same counts from its feature matrix. */
public final class DocumentFrequencies {
    private DocumentFrequencies() {}

    /**
     * Learns the IDF of a recipe's sparse features in one pass over the texts.
     *
     * @throws IllegalArgumentException if there are no texts, or the recipe requires other learned data
     */
    public static IdfTable learnIdf(Recipe recipe, Iterable<String> texts) {
        Objects.requireNonNull(texts, "texts");
        Extractor extractor = recipe.with(Weighting.BINARY).compile();
        AnalyzedPage page = new AnalyzedPage();
        FeatureBuffer features = new FeatureBuffer();
        DistinctKeys keys = new DistinctKeys();
        keys.clear(0);
        int[] frequencies = new int[0];
        int documents = 0;
        for (String text : texts) {
            if (text == null) {
                throw new NullPointerException("texts has null at index " + documents);
            }
            page.open(text, extractor.tokenizer());
            extractor.bags(page, 0, features);
            int most = keys.size() + features.size();
            if (frequencies.length < most) {
                frequencies = Arrays.copyOf(frequencies, 2 * most);
            }
            for (int i = 0; i < features.size(); i++) {
                frequencies[keys.number(features.key(i))]++;
            }
            documents++;
        }
        if (documents == 0) {
            throw new IllegalArgumentException("no texts to learn the IDF from (expected at least one)");
        }
        return IdfTable.learned(Arrays.copyOf(keys.keys(), keys.size()), frequencies, documents);
    }
}
