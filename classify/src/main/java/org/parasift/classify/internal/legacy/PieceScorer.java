package org.parasift.classify.internal.legacy;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.UnitPrediction;
import org.parasift.classify.internal.unit.UnitScores;

/** Gives the score of the segmenter's trees, and explains it as the score of a paragraph plus one adjustment. */
public record PieceScorer(OutputLayer outputLayer, UnitScores asParagraph, double logOdds) implements UnitScorer {
    /** The name of the contribution of the trees in an explanation. */
    public static final String ADJUSTMENT = "segment:boundaries";

    @Override
    public boolean score(int unit, double[] into) {
        into[0] = logOdds;
        return true;
    }

    @Override
    public Basis basis(int unit) {
        return asParagraph.scorer() instanceof LanguageNeutralScorer ? Basis.LANGUAGE_NEUTRAL : Basis.SEGMENT;
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        UnitPrediction prediction = new UnitPrediction(asParagraph);
        prediction.set(asParagraph, ArticleTopic.NONE);
        Explanation own = prediction.explainOwnScore(verdict);
        List<Reason> reasons = new ArrayList<>(own.reasons());
        reasons.add(new Reason(ADJUSTMENT, 1, logOdds - own.score()));
        return new Explanation(verdict, own.label(), own.output(), logOdds, reasons);
    }
}
