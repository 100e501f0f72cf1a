package org.parasift.train.internal.fit;

/**
 * The hyperparameters of gradient-boosted trees (Chen and Guestrin, XGBoost, 2016).
 *
 * @param rounds the number of boosting rounds; each adds one tree per label
 * @param depth the maximum tree depth
 * @param rate the learning rate
 * @param rowShare the fraction of rows sampled for each tree
 * @param columnShare the fraction of columns sampled for each tree
 * @param leastCover the minimum sum of second derivatives in a leaf ({@code min_child_weight})
 * @param lambda the L2 regularization of leaf values
 */
public record TreeSpec(
        int rounds, int depth, double rate, double rowShare, double columnShare, double leastCover, double lambda) {
    public TreeSpec {
        if (rounds < 1 || depth < 1 || !(rate > 0)) {
            throw new IllegalArgumentException(
                    "rounds " + rounds + ", depth " + depth + ", rate " + rate + " (expected positive values)");
        }
    }

    @Override
    public String toString() {
        return "trees(columnShare=" + columnShare + ",depth=" + depth + ",lambda=" + lambda + ",leastCover="
                + leastCover + ",rate=" + rate + ",rounds=" + rounds + ",rowShare=" + rowShare + ")";
    }
}
