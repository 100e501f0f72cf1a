package org.parasift.classify.internal.parts.rules;

import org.parasift.classify.Basis;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;

/**
 * Attributes the spam in an error, bot-check or region-block page to the page as a whole.
 *
 * @param guardsShortItems whether a short text must also have the wording of such a page
 */
public record ErrorPagePass(TextModelScorer textScorer, boolean guardsShortItems) implements Pass {
    @Override
    public void run(UnitTable table) {
        if (table.isOtherLanguage()
                || !textScorer.isErrorPage()
                || (guardsShortItems && ShortItemPass.mayBeNews(table, textScorer))) {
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
