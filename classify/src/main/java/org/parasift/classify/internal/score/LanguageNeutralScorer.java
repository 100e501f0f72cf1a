package org.parasift.classify.internal.score;

import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.markup.BlockScores;

/**
 * Scores the lines of a text in any language by their shape, position and repetitions, and from format version 5 by
 * their wording.
 *
 * @param lines the results of the language-neutral model
 * @param outputLayer an uncalibrated layer with the labels of the text model
 */
public record LanguageNeutralScorer(BlockScores lines, OutputLayer outputLayer) implements SegmentScorer {
    @Override
    public boolean score(int segment, double[] into) {
        into[0] = lines.score(segment, false);
        return true;
    }

    @Override
    public Basis basis(int segment) {
        return Basis.LANGUAGE_NEUTRAL;
    }

    @Override
    public Explanation explain(Verdict verdict, int segment, int output) {
        String spam = outputLayer.labels().get(1);
        return new Explanation(verdict, spam, output, lines.score(segment, false), lines.reasons(segment, false));
    }
}
