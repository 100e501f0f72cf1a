package org.parasift.classify.internal.score;

import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;

/**
 * Gives every unit the fixed score of a rule.
 *
 * @param outputLayer an uncalibrated layer with the labels of the text model
 * @param feature the name of the rule in an explanation
 */
public record RuleScorer(OutputLayer outputLayer, String feature, double logOdds) implements UnitScorer {
    /** The feature of a line that a scraper has put above the page. */
    public static final String SCRAPER_FIELD = "scraper:field";

    /** The feature of a line of lorem ipsum. */
    public static final String FILLER = "line:filler";

    /** The feature of a Markdown link around a picture and several lines of text. */
    public static final String CARD = "markdown:card";

    /** The feature of a Markdown image whose description repeats its caption. */
    public static final String CAPTIONED_IMAGE = "markdown:captioned-image";

    /** The feature of a doubtful line in the boilerplate after a story. */
    public static final String ENDING = "position:after-story";

    /** Returns whether a score is that of a doubtful line in the boilerplate after a story. */
    public static boolean isEnding(UnitScorer scorer) {
        return scorer instanceof RuleScorer rule && rule.feature.equals(ENDING);
    }

    @Override
    public boolean score(int unit, double[] into) {
        into[0] = logOdds;
        return true;
    }

    @Override
    public Basis basis(int unit) {
        return Basis.PARAGRAPH;
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        List<Reason> reasons = List.of(new Reason("bias", 1, 0), new Reason(feature, 1, logOdds));
        return new Explanation(verdict, outputLayer.labels().get(1), output, logOdds, reasons);
    }
}
