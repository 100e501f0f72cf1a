package org.parasift.train.internal.metrics;

import java.util.Arrays;

/** The metrics of a set of predictions that are, or follow from, a {@link Proportion} of correct rows. */
final class Proportions {
    /** Among all rows. */
    final Proportion accuracy = new Proportion();

    /** Among the rows that are not spam. */
    final Proportion kept = new Proportion();

    /** By label, among the rows that have or get it. */
    final Proportion[] jaccard;

    Proportions(PredictionTable rows) {
        jaccard = new Proportion[rows.labels.size()];
        Arrays.setAll(jaccard, _ -> new Proportion());
        for (int row : rows.byArticle()) {
            add(rows, row);
        }
    }

    private void add(PredictionTable rows, int row) {
        int article = rows.article[row];
        boolean isCorrect = rows.isCorrect(row);
        accuracy.add(article, isCorrect);
        if (rows.truth[row] != rows.spam) {
            kept.add(article, isCorrect);
        }
        jaccard[rows.truth[row]].add(article, isCorrect);
        if (!isCorrect) {
            jaccard[rows.given[row]].add(article, false);
        }
    }
}
