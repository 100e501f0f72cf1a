package org.parasift.classify.internal.pass;

import org.parasift.classify.Basis;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;

/** Attributes the spam in an error, bot-check or region-block page to the page as a whole. */
public record ErrorPagePass(TextModelScorer textScorer) implements Pass {
    @Override
    public void run(UnitTable table) {
        if (table.isOtherLanguage() || !textScorer.isErrorPage()) {
            return;
        }
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            if (unit.canBeRescored()) {
                unit.basis = Basis.ERROR_PAGE;
            }
        }
    }
}
