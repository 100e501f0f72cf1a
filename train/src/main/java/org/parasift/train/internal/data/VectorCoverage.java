package org.parasift.train.internal.data;

import java.util.List;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.text.Article;
import org.parasift.token.Token;
import org.parasift.token.Tokenizer;

/** Measures how much of the training data a table of whole words has vectors for. */
final class VectorCoverage {
    /** The approximate number of articles that are examined, evenly spaced. */
    private static final int SAMPLE = 2_000;

    private VectorCoverage() {}

    /**
     * Returns the fraction of the text that lies in words with a vector, or 1 if there are no words. It counts characters, because
     * Chinese and Japanese entries span several tokens.
     */
    static double of(VectorTable table, List<Article> articles) {
        long covered = 0;
        long total = 0;
        int step = Math.max(1, articles.size() / SAMPLE);
        for (int i = 0; i < articles.size(); i += step) {
            String text = articles.get(i).text();
            for (String word : table.subwords().words(text)) {
                covered += word.length();
            }
            for (Token token : Tokenizer.standard().tokenize(text)) {
                total += token.text().length();
            }
        }
        return total == 0 ? 1 : (double) covered / total;
    }
}
