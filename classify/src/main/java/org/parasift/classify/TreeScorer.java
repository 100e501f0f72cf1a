package org.parasift.classify;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.tree.TreeNodes;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.Page;

/**
 * Scores paragraphs with trees over the columns of a recipe; see {@link ContextScorer}.
 *
 * @param trees the first stage
 * @param smoothing the smoothing of one first-stage score
 * @param second the second stage
 */
record TreeScorer(Trees trees, Optional<RunSmoothing> smoothing, Optional<Trees> second) implements Scorer {
    /** Contributions are not spread if they would have to be scaled by so much or more, as where the first score is near 0. */
    private static final double MAX_SHARE = 4;

    TreeScorer {
        if (smoothing.isPresent() && smoothing.get().output() >= trees.outputs()) {
            throw new IllegalArgumentException(smoothing.get() + " of " + trees.outputs() + " scores");
        }
        if (second.isPresent()
                && (trees.outputs() < 2
                        || second.get().outputs() > ContextScorer.MAX_OUTPUTS
                        || !ContextScorer.accepts(trees.columns(), second.get().columns()))) {
            throw new IllegalArgumentException("second-stage trees with "
                    + second.get().outputs() + " scores over "
                    + second.get().columns().size() + " columns do not match first-stage trees with " + trees.outputs()
                    + " scores over " + trees.columns().size());
        }
    }

    /** Checks that a recipe has the columns that the trees refer to by index. */
    void requireColumns(List<String> recipe) {
        List<String> own = trees.columns();
        int first = 0;
        while (first < own.size() && first < recipe.size() && own.get(first).equals(recipe.get(first))) {
            first++;
        }
        if (first < Math.max(own.size(), recipe.size())) {
            throw new IllegalArgumentException("column " + (first + 1) + " is " + named(own, first)
                    + " for the trees, but here the recipe gives " + named(recipe, first)
                    + " (if an earlier version made the model, train, adapt or tune it again)");
        }
    }

    private static String named(List<String> columns, int i) {
        return i < columns.size() ? "'" + columns.get(i) + "'" : "missing";
    }

    @Override
    public int outputs() {
        return trees.outputs();
    }

    @Override
    public void score(FeatureExtractor extractor, Page page, int paragraph, Scratch scratch, double[] into) {
        scratch.trees().score(extractor, page, paragraph, trees, smoothing, second, into);
    }

    @Override
    public List<Reason> reasons(FeatureExtractor extractor, Page page, int paragraph, Scratch scratch, int output) {
        scratch.trees().read(extractor, page, trees, smoothing);
        boolean hasSecond = second.isPresent() && scratch.trees().appliesSecond(second.get(), paragraph);
        if (hasSecond && output < second.get().outputs()) {
            float[] row = scratch.trees().row(extractor, page, paragraph);
            double[] contributions = new double[row.length];
            double bias = second.get().nodes().contributions(row, output, contributions);
            return reasons(second.get(), row, bias + spread(contributions, row), contributions);
        }
        float[] row = new float[trees.columns().size()];
        extractor.fill(page, paragraph, row);
        double[] contributions = new double[row.length];
        double bias = trees.nodes().contributions(row, output, contributions);
        return reasons(trees, row, hasSecond && output == 1 ? bias - ContextScorer.FOREIGN_BAR : bias, contributions);
    }

    /**
     * Attributes the contribution of a paragraph's own first-stage scores to the features behind them, so that
     * explanations refer to the text. Returns the remainder.
     */
    private double spread(double[] contributions, float[] row) {
        int[] own = ContextColumns.ofOwnScore(trees.columns().size());
        double[] first = new double[row.length];
        double score = trees.nodes().contributions(row, row[own[1]] > row[own[0]] ? 1 : 0, first);
        for (double contribution : first) {
            score += contribution;
        }
        double left = 0;
        for (int column : own) {
            left += contributions[column];
        }
        double share = left / score;
        if (!(share > 0 && share < MAX_SHARE)) {
            return 0;
        }
        for (int column : own) {
            contributions[column] = 0;
        }
        for (int column = 0; column < trees.columns().size(); column++) {
            double part = TreeNodes.rounded(first[column] * share);
            contributions[column] += part;
            left -= part;
        }
        return left;
    }

    private static List<Reason> reasons(Trees by, float[] row, double bias, double[] contributions) {
        List<Reason> reasons = new ArrayList<>();
        reasons.add(new Reason("bias", 1, bias));
        for (int i = 0; i < row.length; i++) {
            if (contributions[i] != 0) {
                reasons.add(new Reason(by.columns().get(i), row[i], contributions[i]));
            }
        }
        return reasons;
    }
}
