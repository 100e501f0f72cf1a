package org.parasift.classify.internal.legacy;

import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.parts.markup.BlockScores;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.UnitScorer;

/**
 * Scores the lines of a text in any language by their shape, position and repetitions, and from format version 5 by
 * their wording.
 *
 * @param lines the results of the language-neutral model
 * @param outputLayer an uncalibrated layer with the labels of the text model
 */
public record LanguageNeutralScorer(BlockScores lines, OutputLayer outputLayer) implements UnitScorer {
    @Override
    public boolean score(int unit, double[] into) {
        into[0] = lines.score(unit, false);
        return true;
    }

    @Override
    public boolean hasLanguageNeutralTrees() {
        return true;
    }

    @Override
    public Basis basis(int unit) {
        return Basis.LANGUAGE_NEUTRAL;
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        String spam = outputLayer.labels().get(1);
        return new Explanation(verdict, spam, output, lines.score(unit, false), lines.reasons(unit, false));
    }
}
