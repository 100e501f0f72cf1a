package org.parasift.classify.internal.pass;

import org.parasift.classify.Basis;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnknownLanguageScorer;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.UnitTable;

/** Fills the scores of all units with a network, in any language and layout. */
public final class NetworkPass implements Pass {
    private final TextModelScorer scorer;
    private final boolean cleansOtherLanguages;
    private final UnknownLanguageScorer unknownLanguage;

    /** Creates the pass. Unless {@code cleansOtherLanguages}, text that is not English gets even odds. */
    public NetworkPass(TextModelScorer scorer, boolean cleansOtherLanguages) {
        this.scorer = scorer;
        this.cleansOtherLanguages = cleansOtherLanguages;
        this.unknownLanguage = UnknownLanguageScorer.of(scorer.model());
    }

    @Override
    public void run(UnitTable table) {
        if (table.isGarbled()) {
            table.score(new UnknownLanguageScorer(unknownLanguage.outputLayer(), Basis.WRONG_CHARSET));
        } else if (table.isOtherLanguage() && (!cleansOtherLanguages || table.size() < 2)) {
            // The wording of most languages is unknown, so a unit without neighbours gives no evidence.
            table.score(unknownLanguage);
        } else {
            scorer.text().describe(table.layout(), table.isOtherLanguage());
            scorer.start(table.settings().site());
            table.score(scorer);
        }
    }
}
