package org.parasift.train.corpus;

import java.util.List;
import org.parasift.io.internal.record.DataRecord;

/**
 * The rows that name one article, in the order of their paragraph numbers.
 *
 * @param hasGaps whether some numbers are missing
 * @param neighbours how many rows directly follow another one
 */
record Paragraphs(String article, List<DataRecord> records, boolean hasGaps, int neighbours) {
    /** Returns whether rows are a sample: numbers are missing, and most rows lack the neighbour that would be their context. */
    static boolean areSample(List<Paragraphs> articles) {
        long neighbours = articles.stream().mapToLong(Paragraphs::neighbours).sum();
        long possible = articles.stream()
                .mapToLong(article -> Math.max(0, article.records.size() - 1))
                .sum();
        return articles.stream().anyMatch(Paragraphs::hasGaps) && 2 * neighbours <= possible;
    }
}
