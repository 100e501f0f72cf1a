package org.parasift.classify.internal.legacy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.TreeSection;
import org.parasift.classify.internal.legacy.columns.LayoutColumns;
import org.parasift.classify.internal.legacy.columns.StorySentenceRule;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.score.BoostedScorer;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;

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
        new BoostedScorer(trees).requireColumns(recipe);
    }

    @Override
    public int outputs() {
        return trees.outputs();
    }

    @Override
    public boolean acceptsCorrection(Link link) {
        return link == Link.EITHER || outputs() == 1;
    }

    /** Returns the oldest format version that has these stages. */
    public int formatVersion() {
        return second.map(own -> own.columns().containsAll(LayoutColumns.NAMES) ? 3 : 2)
                .orElse(1);
    }

    /** Reads the sections that follow those of the first stage. */
    public static TreeScorer read(ModelContainer file, Ensemble first) {
        return new TreeScorer(
                first,
                file.optional("RUNS", from -> new RunSmoothing(from.readInt("output"), from.readDouble("step"))),
                file.optional("CTXT", TreeSection::readEnsemble));
    }

    /** Writes the sections of both stages. */
    public void write(Link link, ModelWriter out) throws IOException {
        TreeSection.writeLinked(link, trees, out);
        out.optional("RUNS", smoothing, (runs, to) -> {
            to.writeInt(runs.output());
            to.writeDouble(runs.step());
        });
        out.optional("CTXT", second.map(Ensemble::nodes), TreeSection::write);
    }

    /** Applies the hand-set rules that the trees were calibrated with, except for those that are switched off. */
    public TreeScorer withRules(Set<FixedRule> omitted) {
        return new TreeScorer(
                trees,
                omitted.contains(FixedRule.RUN_SMOOTHING) ? Optional.empty() : smoothing,
                second,
                StrictStorySentences.areRequiredBy(second) ? new StrictStorySentences() : StorySentenceRule.STANDARD);
    }

    /** Removes the score for the topic, which only the trees of format versions 1 and 2 have. */
    public TreeScorer withoutTopicOutput() {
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
    public ContextScorer worker(Extractor extractor, PreparedText text) {
        return worker(extractor, text.page());
    }

    /** Creates the state of one thread, for the texts that are opened in a page. */
    public ContextScorer worker(Extractor extractor, AnalyzedPage page) {
        return new ContextScorer(trees, smoothing, second, storySentences, extractor, page);
    }
}
