package org.parasift.classify.internal.parts.network;

import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnknownLanguageScorer;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.UnitTable;

/** Fills the scores of all units with a network, in any language and layout. */
public final class NetworkPass implements Pass {
    /** A text of this many short units is probably a menu. */
    private static final int FEW_UNITS = 6;

    private static final int SENTENCE = 60;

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
        } else if (table.isOtherLanguage() && (!cleansOtherLanguages || isTooShort(table))) {
            table.score(unknownLanguage);
        } else {
            scorer.text().describe(table.layout(), table.isOtherLanguage());
            scorer.start(table.settings().site());
            table.score(scorer);
        }
    }

    /** The wording of most languages is unknown, so one unit, or a few without prose to compare them with, give no evidence. */
    private boolean isTooShort(UnitTable table) {
        if (table.size() >= FEW_UNITS) {
            return false;
        }
        char[] chars = scorer.text().page().chars();
        return table.size() < 2
                || IntStream.range(0, table.size())
                        .mapToObj(table::get)
                        .allMatch(unit -> Letters.weightedLength(chars, unit.start, unit.end) < SENTENCE);
    }
}
