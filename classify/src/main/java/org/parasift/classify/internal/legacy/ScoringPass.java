package org.parasift.classify.internal.legacy;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.Basis;
import org.parasift.classify.internal.parts.language.EnglishCheck;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.markup.BlockModel;
import org.parasift.classify.internal.parts.markup.BlockScores;
import org.parasift.classify.internal.parts.markup.PageTree;
import org.parasift.classify.internal.parts.markup.TextPage;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.classify.internal.score.UnknownLanguageScorer;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;

/** Fills the scores of all units with the scorer that suits the article's language. */
public final class ScoringPass implements Pass {
    /** Shorter units may be menus or headings. */
    private static final int LONG = 60;

    private final TextModelScorer textScorer;
    private final Optional<Supplier<BlockModel>> languageNeutral;
    private final EnglishCheck englishCheck;
    private final UnknownLanguageScorer unknownLanguage;

    /** Creates the pass; without a language-neutral model, text in other languages gets even odds. */
    public ScoringPass(
            TextModelScorer textScorer, Optional<Supplier<BlockModel>> languageNeutral, LanguageDetector language) {
        this.englishCheck = language.englishCheck();
        this.textScorer = textScorer;
        this.languageNeutral = languageNeutral;
        this.unknownLanguage = UnknownLanguageScorer.of(textScorer.model());
    }

    @Override
    public void run(UnitTable table) {
        if (table.isGarbled()) {
            table.score(new UnknownLanguageScorer(unknownLanguage.outputLayer(), Basis.WRONG_CHARSET));
        } else if (table.isOtherLanguage()) {
            scoreOtherLanguage(table);
        } else {
            textScorer.start(table.settings().site());
            table.score(textScorer);
        }
    }

    private void scoreOtherLanguage(UnitTable table) {
        Article article = textScorer.text().source();
        Layout layout = textScorer.text().layout();
        // A single unit gives the language-neutral model no evidence.
        if (languageNeutral.isEmpty() || article == null || layout == null || table.size() < 2) {
            table.score(unknownLanguage);
            return;
        }
        PageTree page = TextPage.of(article, layout);
        table.score(scorerFor(page));
        if (units(table).anyMatch(ScoringPass::isLongSpam)) {
            rescoreWithoutEnglish(table, page);
        }
    }

    /** Without prose, the language-neutral model cannot locate a story. */
    private UnitScorer scorerFor(PageTree page) {
        BlockScores lines = new BlockScores(languageNeutral.orElseThrow().get(), page);
        return lines.hasProse() ? new LanguageNeutralScorer(lines, unknownLanguage.outputLayer()) : unknownLanguage;
    }

    /**
     * Gives long units the score that they have without the English paragraphs, if it is lower. Next to a script without
     * full stops, such as Thai, an English quotation would otherwise pass for the story.
     */
    private void rescoreWithoutEnglish(UnitTable table, PageTree page) {
        List<Unit> own = units(table).filter(unit -> !isEnglishParagraph(unit)).toList();
        if (own.size() == table.size() || own.isEmpty()) {
            return;
        }
        List<PageTree.Block> blocks =
                own.stream().map(unit -> page.blocks().get(unit.index)).toList();
        UnitScorer scorer = scorerFor(new PageTree(page.elements(), blocks, page.titles(), "", ""));
        UnitScores alone = new UnitScores(textScorer);
        for (int i = 0; i < own.size(); i++) {
            Unit unit = own.get(i);
            alone.compute(scorer, i);
            if (isLongSpam(unit) && alone.logOdds() < unit.scores.logOdds()) {
                unit.scores.compute(scorer, i);
            }
        }
    }

    private static Stream<Unit> units(UnitTable table) {
        return IntStream.range(0, table.size()).mapToObj(table::get);
    }

    private static boolean isLongSpam(Unit unit) {
        return unit.length() >= LONG && unit.scores.logOdds() > 0;
    }

    private boolean isEnglishParagraph(Unit unit) {
        char[] chars = textScorer.text().page().chars();
        return unit.length() >= LONG
                && englishCheck.measure(chars, unit.start, unit.end).isEnglish();
    }
}
