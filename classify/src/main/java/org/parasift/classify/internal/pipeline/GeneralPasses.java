package org.parasift.classify.internal.pipeline;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.pipeline.unit.Pass;
import org.parasift.classify.internal.pipeline.unit.SegmentFinder;
import org.parasift.classify.internal.score.TextModelScorer;

/** Lists the passes of a general text classifier, which reads each line as it is. */
public final class GeneralPasses implements PassFactory {
    @Override
    public Passes passes(CompiledModel model, TextModelScorer scorer) {
        return new Passes(
                new LinePass(scorer.text()),
                Pass.SKIP,
                scoring(scorer),
                Pass.SKIP,
                List.of(),
                new DecisionPass(model.policy(), model.topicPolicy(), false, model.policy(), model.furtherDropLabels()),
                model.templatePass(scorer),
                Pass.SKIP);
    }

    /** Creates a pass that scores every unit with the text model, whatever its language. */
    static Pass scoring(TextModelScorer scorer) {
        return table -> {
            scorer.text().page().setCells(table.settings().cells());
            scorer.start(table.settings().site());
            table.score(scorer);
        };
    }

    @Override
    public Optional<SegmentFinder> segmentFinder(CompiledModel model, TextModelScorer scorer) {
        return Optional.empty();
    }
}
