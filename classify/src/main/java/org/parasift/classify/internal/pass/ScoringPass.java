package org.parasift.classify.internal.pass;

import java.util.Optional;
import org.parasift.classify.internal.markup.BlockModel;
import org.parasift.classify.internal.markup.BlockScores;
import org.parasift.classify.internal.markup.TextPage;
import org.parasift.classify.internal.score.LanguageNeutralScorer;
import org.parasift.classify.internal.score.SegmentScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnknownLanguageScorer;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.classify.internal.text.Layout;
import org.parasift.text.Article;

/** Fills the scores of all segments with the scorer that suits the article's language. */
public final class ScoringPass implements Pass {
    private final TextModelScorer textScorer;
    private final Optional<BlockModel> languageNeutral;
    private final UnknownLanguageScorer unknownLanguage;

    /** Creates the pass; without a language-neutral model, text in other languages gets even odds. */
    public ScoringPass(TextModelScorer textScorer, Optional<BlockModel> languageNeutral) {
        this.textScorer = textScorer;
        this.languageNeutral = languageNeutral;
        this.unknownLanguage = UnknownLanguageScorer.of(textScorer.model());
    }

    @Override
    public void run(SegmentTable table) {
        if (table.isOtherLanguage()) {
            table.score(otherLanguageScorer(table));
        } else {
            textScorer.start(table.settings().site());
            table.score(textScorer);
        }
    }

    /** A single segment, or a text without prose, gives the language-neutral model no evidence. */
    private SegmentScorer otherLanguageScorer(SegmentTable table) {
        Article article = textScorer.text().source();
        Layout layout = textScorer.text().layout();
        if (languageNeutral.isEmpty() || article == null || layout == null || table.size() < 2) {
            return unknownLanguage;
        }
        BlockScores lines = new BlockScores(languageNeutral.get(), TextPage.of(article, layout));
        return lines.hasProse() ? new LanguageNeutralScorer(lines, unknownLanguage.outputLayer()) : unknownLanguage;
    }
}
