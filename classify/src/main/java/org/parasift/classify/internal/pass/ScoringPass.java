package org.parasift.classify.internal.pass;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.Basis;
import org.parasift.classify.internal.language.EnglishCheck;
import org.parasift.classify.internal.language.LanguageDetector;
import org.parasift.classify.internal.markup.BlockModel;
import org.parasift.classify.internal.markup.BlockScores;
import org.parasift.classify.internal.markup.PageTree;
import org.parasift.classify.internal.markup.TextPage;
import org.parasift.classify.internal.score.LanguageNeutralScorer;
import org.parasift.classify.internal.score.SegmentScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnknownLanguageScorer;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.Segment;
import org.parasift.classify.internal.segment.SegmentScores;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.classify.internal.text.Layout;
import org.parasift.text.Article;

/** Fills the scores of all segments with the scorer that suits the article's language. */
public final class ScoringPass implements Pass {
    /** Shorter segments may be menus or headings. */
    private static final int LONG = 60;

    private final TextModelScorer textScorer;
    private final Optional<Supplier<BlockModel>> languageNeutral;
    private final Optional<EnglishCheck> englishCheck;
    private final UnknownLanguageScorer unknownLanguage;

    /** Creates the pass; without a language-neutral model, text in other languages gets even odds. */
    public ScoringPass(
            TextModelScorer textScorer,
            Optional<Supplier<BlockModel>> languageNeutral,
            Optional<LanguageDetector> language) {
        this.englishCheck = language.map(LanguageDetector::englishCheck);
        this.textScorer = textScorer;
        this.languageNeutral = languageNeutral;
        this.unknownLanguage = UnknownLanguageScorer.of(textScorer.model());
    }

    @Override
    public void run(SegmentTable table) {
        if (table.isGarbled()) {
            table.score(new UnknownLanguageScorer(unknownLanguage.outputLayer(), Basis.WRONG_CHARSET));
        } else if (table.isOtherLanguage()) {
            scoreOtherLanguage(table);
        } else {
            textScorer.start(table.settings().site());
            table.score(textScorer);
        }
    }

    private void scoreOtherLanguage(SegmentTable table) {
        Article article = textScorer.text().source();
        Layout layout = textScorer.text().layout();
        // A single segment gives the language-neutral model no evidence.
        if (languageNeutral.isEmpty() || article == null || layout == null || table.size() < 2) {
            table.score(unknownLanguage);
            return;
        }
        PageTree page = TextPage.of(article, layout);
        table.score(scorerFor(page));
        if (segments(table).anyMatch(ScoringPass::isLongSpam)) {
            rescoreWithoutEnglish(table, page);
        }
    }

    /** Without prose, the language-neutral model cannot locate a story. */
    private SegmentScorer scorerFor(PageTree page) {
        BlockScores lines = new BlockScores(languageNeutral.orElseThrow().get(), page);
        return lines.hasProse() ? new LanguageNeutralScorer(lines, unknownLanguage.outputLayer()) : unknownLanguage;
    }

    /**
     * Gives long segments the score that they have without the English paragraphs, if it is lower. Next to a script without
     * full stops, such as Thai, an English quotation would otherwise pass for the story.
     */
    private void rescoreWithoutEnglish(SegmentTable table, PageTree page) {
        List<Segment> own =
                segments(table).filter(segment -> !isEnglishParagraph(segment)).toList();
        if (own.size() == table.size() || own.isEmpty()) {
            return;
        }
        List<PageTree.Block> blocks =
                own.stream().map(segment -> page.blocks().get(segment.index)).toList();
        SegmentScorer scorer = scorerFor(new PageTree(page.elements(), blocks, page.titles(), "", ""));
        SegmentScores alone = new SegmentScores(textScorer);
        for (int i = 0; i < own.size(); i++) {
            Segment segment = own.get(i);
            alone.compute(scorer, i);
            if (isLongSpam(segment) && alone.logOdds() < segment.scores.logOdds()) {
                segment.scores.compute(scorer, i);
            }
        }
    }

    private static Stream<Segment> segments(SegmentTable table) {
        return IntStream.range(0, table.size()).mapToObj(table::get);
    }

    private static boolean isLongSpam(Segment segment) {
        return segment.length() >= LONG && segment.scores.logOdds() > 0;
    }

    private boolean isEnglishParagraph(Segment segment) {
        char[] chars = textScorer.text().page().chars();
        return segment.length() >= LONG
                && englishCheck
                        .orElseThrow()
                        .measure(chars, segment.start, segment.end)
                        .isEnglish();
    }
}
