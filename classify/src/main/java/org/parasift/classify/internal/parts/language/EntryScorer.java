package org.parasift.classify.internal.parts.language;

import java.util.List;
import java.util.Set;
import org.parasift.classify.internal.parts.multilabel.SparseWeights;
import org.parasift.features.internal.family.WordGrams;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.text.ArticleEntries;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.Buffers;
import org.parasift.features.internal.text.WordEntries;
import org.parasift.features.internal.text.WordEntries.Field;

/**
 * Gives the score of a {@link SampleScorer} for a sample of an article that is already tokenized, from the entries of its
 * words. It supports one score over binary unigrams. Owned by one thread.
 */
final class EntryScorer {
    private static final Recipe UNIGRAMS =
            new Recipe(Set.of(), List.of(new WordGrams(Orders.of(1))), Weighting.BINARY_L2);

    private final SampleScorer scorer;
    private final boolean isSupported;
    private final double[] score = new double[1];

    /** The row of each distinct word. */
    private int[] rows = {};

    EntryScorer(SampleScorer scorer) {
        this.scorer = scorer;
        this.isSupported = scorer.outputs() == 1 && scorer.recipe().equals(UNIGRAMS);
    }

    /** Returns whether a range of a page has the same tokens there as it would have alone. */
    boolean canScore(AnalyzedPage page, int from, int to) {
        if (!isSupported || page.paragraphs() == 0 || !page.entries().isStandard()) {
            return false;
        }
        ArticleText text = page.entries().text();
        return isOutsideTokens(text, from) && isOutsideTokens(text, to);
    }

    private static boolean isOutsideTokens(ArticleText text, int offset) {
        return offset == 0 || offset >= text.end(text.paragraphs() - 1) || text.chars()[offset] <= ' ';
    }

    double score(ArticleEntries article, int from, int to) {
        SparseWeights weights = scorer.weights();
        WordEntries table = article.table();
        int first = article.tokenFrom(from);
        int end = article.tokenFrom(to);
        rows = Buffers.fit(rows, end - first);
        table.use(Field.ENGLISH_ROW, weights);
        table.startNumbering();
        for (int token = first; token < end; token++) {
            int entry = article.entries()[token];
            if (table.get(entry, Field.ENGLISH_ROW) == WordEntries.UNKNOWN) {
                long key = FeatureKeys.mix(
                        FeatureKeys.WORD, article.text().tokens().hash(token));
                table.setRow(entry, Field.ENGLISH_ROW, weights.row(key));
            }
            rows[table.number(entry)] = table.row(entry, Field.ENGLISH_ROW);
        }
        float value = (float) (1 / Math.sqrt(table.numbered()));
        weights.writeBiases(score);
        for (int word = 0; word < table.numbered(); word++) {
            weights.add(rows[word], value, score);
        }
        return score[0];
    }
}
