package org.parasift.classify.internal.pass;

import org.parasift.classify.Basis;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.Segment;
import org.parasift.classify.internal.segment.SegmentTable;

/** Attributes the spam in an error, bot-check or region-block page to the page as a whole. */
public record ErrorPagePass(TextModelScorer textScorer) implements Pass {
    @Override
    public void run(SegmentTable table) {
        if (table.isOtherLanguage() || !textScorer.isErrorPage()) {
            return;
        }
        for (int i = 0; i < table.size(); i++) {
            Segment segment = table.get(i);
            if (segment.canBeRescored()) {
                segment.basis = Basis.ERROR_PAGE;
            }
        }
    }
}
