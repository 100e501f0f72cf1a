package org.parasift.classify;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

    /** Creates the state of one thread, for the texts that are opened in a page. */
    ContextScorer state(FeatureExtractor extractor, Page page) {
        return new ContextScorer(trees, smoothing, second, extractor, page);
    }

    @Override
    public int outputs() {
        return trees.outputs();
    }

    @Override
    public void score(FeatureExtractor extractor, Page page, int paragraph, Scratch scratch, double[] into) {
        Objects.requireNonNull(scratch.trees()).score(paragraph, into);
    }

    @Override
    public List<Reason> reasons(FeatureExtractor extractor, Page page, int paragraph, Scratch scratch, int output) {
        return Objects.requireNonNull(scratch.trees()).reasons(paragraph, output);
    }
}
