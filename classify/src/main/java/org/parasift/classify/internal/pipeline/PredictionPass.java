package org.parasift.classify.internal.pipeline;

import org.parasift.classify.Basis;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;

/** Gives each unit its probabilities, from its own scores and the article's topic. */
public final class PredictionPass implements Pass {
    @Override
    public void run(UnitTable table) {
        ArticleTopic topic = table.filteredTopic();
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            unit.prediction.set(unit.ownScores(), topic);
            unit.basis = unit.ownScores().scorer().basis(i);
            if (unit.basis == Basis.UNKNOWN_LANGUAGE && unit.prediction.isDecidedByTopic()) {
                unit.basis = Basis.SUBJECT;
            }
        }
    }
}
