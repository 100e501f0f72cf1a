package org.parasift.classify.internal.legacy;

import java.util.List;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.ScoredParagraph;
import org.parasift.classify.internal.text.lines.LineForm;

/** Adds a fixed weight for each line form, in models of format version 2. Later models learn these weights. */
public final class LineFormWeights implements ScoreAdjustment {
    @Override
    public void adjust(ScoredParagraph paragraph) {
        LineForm form = paragraph.text.form(paragraph.index);
        for (int output = 0; form != null && output < paragraph.scores.length; output++) {
            paragraph.scores[output] += form.evidence(output);
        }
    }

    @Override
    public void explain(ScoredParagraph paragraph, int output, List<Reason> reasons) {
        LineForm form = paragraph.text.form(paragraph.index);
        if (form != null && form.evidence(output) != 0) {
            reasons.add(new Reason(form.feature(), 1, form.evidence(output)));
        }
    }
}
