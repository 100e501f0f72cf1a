package org.parasift.classify.internal.parts.markup;

import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.UnitScorer;

/**
 * Scores the blocks of a web page by their markup.
 *
 * @param blocks the results of the markup model
 * @param bodyOnly whether the headline, standfirst and captions count as spam
 */
public record MarkupScorer(BlockScores blocks, boolean bodyOnly) implements UnitScorer {
    /** The labels of every markup model. */
    public static final List<String> LABELS = List.of("on-topic", "spam");

    private static final OutputLayer OUTPUT_LAYER = OutputLayer.logistic(LABELS);

    @Override
    public boolean score(int unit, double[] into) {
        into[0] = blocks.score(unit, bodyOnly);
        return true;
    }

    @Override
    public OutputLayer outputLayer() {
        return OUTPUT_LAYER;
    }

    @Override
    public Basis basis(int unit) {
        return Basis.PARAGRAPH;
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        return new Explanation(
                verdict, LABELS.get(1), output, blocks.score(unit, bodyOnly), blocks.reasons(unit, bodyOnly));
    }

    @Override
    public boolean readsMarkup() {
        return true;
    }
}
