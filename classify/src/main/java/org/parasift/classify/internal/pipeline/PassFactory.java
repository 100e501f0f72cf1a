package org.parasift.classify.internal.pipeline;

import java.util.Optional;
import org.parasift.classify.internal.pipeline.unit.SegmentFinder;
import org.parasift.classify.internal.score.TextModelScorer;

/** Creates the passes of one kind of model, for one thread. Immutable and thread-safe. */
public interface PassFactory {
    /** Creates the passes for text. */
    Passes passes(CompiledModel model, TextModelScorer scorer);

    /** Creates the finder of segments; empty if the model does not divide lines. */
    Optional<SegmentFinder> segmentFinder(CompiledModel model, TextModelScorer scorer);
}
