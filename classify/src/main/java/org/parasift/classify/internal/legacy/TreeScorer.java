package org.parasift.classify.internal.legacy;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.legacy.columns.StorySentenceRule;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.pipeline.score.PreparedText;
import org.parasift.classify.internal.pipeline.score.Scorer;
import org.parasift.classify.internal.pipeline.score.UnitScorer;
import org.parasift.features.internal.page.Page;
import org.parasift.features.internal.recipe.FeatureExtractor;

/**
 * Scores paragraphs with trees over the columns of a recipe; see {@link ContextScorer}.
 *
 * @param trees the first stage
 * @param smoothing the smoothing of one first-stage score
 * @param second the second stage
 * @param storySentences finds story text in paragraphs with boilerplate wording
 */
public record TreeScorer(
        Ensemble trees, Optional<RunSmoothing> smoothing, Optional<Ensemble> second, StorySentenceRule storySentences)
        implements Scorer {
    public TreeScorer {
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

    /** Creates a scorer with the standard rule for story sentences. */
    public TreeScorer(Ensemble trees, Optional<RunSmoothing> smoothing, Optional<Ensemble> second) {
        this(trees, smoothing, second, StorySentenceRule.STANDARD);
    }

    @Override
    public void requireColumns(List<String> recipe) {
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
    public boolean acceptsCorrection(Link link) {
        return link == Link.EITHER || outputs() == 1;
    }

    @Override
    public Scorer withoutTopicOutput() {
        if (outputs() <= UnitScorer.TOPIC) {
            return this;
        }
        return new TreeScorer(
                trees.firstOutputs(UnitScorer.TOPIC),
                smoothing.filter(runs -> runs.output() < UnitScorer.TOPIC),
                second);
    }

    @Override
    public boolean smoothsRuns() {
        return smoothing.isPresent();
    }

    @Override
    public ContextScorer worker(FeatureExtractor extractor, PreparedText text) {
        return worker(extractor, text.page());
    }

    /** Creates the state of one thread, for the texts that are opened in a page. */
    public ContextScorer worker(FeatureExtractor extractor, Page page) {
        return new ContextScorer(trees, smoothing, second, storySentences, extractor, page);
    }
}
