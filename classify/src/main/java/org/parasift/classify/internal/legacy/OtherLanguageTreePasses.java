package org.parasift.classify.internal.legacy;

import java.util.Optional;
import org.parasift.classify.internal.pipeline.CompiledModel;
import org.parasift.classify.internal.pipeline.PassFactory;
import org.parasift.classify.internal.pipeline.Passes;
import org.parasift.classify.internal.pipeline.unit.SegmentFinder;
import org.parasift.classify.internal.score.TextModelScorer;

/** Lists the passes of a network whose file also has trees for other languages. */
record OtherLanguageTreePasses(PassFactory network) implements PassFactory {
    @Override
    public Passes passes(CompiledModel model, TextModelScorer scorer) {
        Passes passes = network.passes(model, scorer);
        return model.languageNeutral().isEmpty()
                ? passes
                : passes.scoringOtherLanguagesWith(new ScoringPass(scorer, model.languageNeutral(), model.language()));
    }

    @Override
    public Optional<SegmentFinder> segmentFinder(CompiledModel model, TextModelScorer scorer) {
        return network.segmentFinder(model, scorer);
    }
}
