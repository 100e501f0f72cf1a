package org.parasift.classify.internal.parts.template;

import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Template;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.UnitScorer;

/**
 * Scores a unit by the site template that it matches.
 *
 * @param outputLayer an uncalibrated layer with two labels
 * @param logOdds the log-odds of the second label
 */
public record TemplateScorer(OutputLayer outputLayer, Template template, double logOdds) implements UnitScorer {
    @Override
    public boolean score(int unit, double[] into) {
        into[0] = logOdds;
        return true;
    }

    @Override
    public Basis basis(int unit) {
        return Basis.TEMPLATE;
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        List<Reason> reasons = List.of(
                new Reason("bias", 1, 0), new Reason("template:" + template.reason(), template.fraction(), logOdds));
        return new Explanation(verdict, outputLayer.labels().get(1), output, logOdds, reasons);
    }
}
