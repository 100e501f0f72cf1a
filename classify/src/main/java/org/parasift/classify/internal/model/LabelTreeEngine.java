package org.parasift.classify.internal.model;

import java.io.IOException;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.legacy.TreeScorer;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.score.Scorer;

/** An old general text classifier whose trees read learned tables or their context, unlike those of Tribuo. */
final class LabelTreeEngine extends Engine {
    private final TreeScorer scorer;

    LabelTreeEngine(CommonParts common, TreeScorer scorer) {
        super(common, scorer);
        this.scorer = scorer;
    }

    @Override
    void writeScorer(ModelWriter out) throws IOException {
        scorer.write(common().link(), out);
    }

    @Override
    public int formatVersion() {
        return Math.max(super.formatVersion(), scorer.formatVersion());
    }

    @Override
    Scorer scorerWithRules() {
        return scorer.withRules(common().omitted());
    }

    TreeStages stages() {
        return new TreeStages(
                new Trees(scorer.trees()), scorer.smoothing(), scorer.second().map(Trees::new));
    }

    @Override
    public boolean isObsolete() {
        return common().labels().size() == 2;
    }

    @Override
    Engine with(CommonParts other) {
        return new LabelTreeEngine(other, scorer);
    }
}
