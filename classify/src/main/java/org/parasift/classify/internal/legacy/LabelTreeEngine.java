package org.parasift.classify.internal.legacy;

import java.io.IOException;
import java.util.Optional;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.model.CommonParts;
import org.parasift.classify.internal.model.Engine;
import org.parasift.classify.internal.model.TreeStages;
import org.parasift.classify.internal.score.Scorer;

/** A general text classifier whose trees read learned tables or their context, unlike those of Tribuo. */
final class LabelTreeEngine extends Engine {
    private final TreeScorer scorer;

    LabelTreeEngine(CommonParts common, TreeScorer scorer) {
        super(common, scorer);
        this.scorer = scorer;
    }

    @Override
    protected void writeScorer(ModelWriter out) throws IOException {
        scorer.write(common().link(), out);
    }

    @Override
    protected int kindVersion() {
        return scorer.formatVersion();
    }

    @Override
    protected Scorer scorerWithRules() {
        return scorer.withRules(common().omitted());
    }

    @Override
    public Optional<TreeStages> trees() {
        return Optional.of(scorer.stages());
    }

    @Override
    public String description() {
        return "old tree model";
    }

    @Override
    public boolean isObsolete() {
        return common().labels().size() == 2;
    }

    @Override
    public Engine with(CommonParts other) {
        return new LabelTreeEngine(other, scorer);
    }
}
