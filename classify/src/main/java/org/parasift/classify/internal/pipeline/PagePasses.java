package org.parasift.classify.internal.pipeline;

import java.util.List;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.markup.BlockScores;
import org.parasift.classify.internal.parts.markup.MarkupScorer;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;

/**
 * The passes for one web page, whose units are its blocks. The markup model scores them. The topic, error pages and
 * blocks without informative markup come from the finished table of the page's {@link PageStory}.
 *
 * @param storyTable the analysis of the story as plain text
 */
record PagePasses(ScoredPage page, PageStory story, UnitTable storyTable) {
    /** Returns the passes, given those of the text model, which also decide the blocks. */
    Passes with(Passes text, Pass taught, Pass unrelated) {
        return new Passes(
                table -> table.addParagraphs(page.article()),
                this::copyLanguage,
                table -> table.score(page.scorer()),
                this::copyTopic,
                List.of(this::rescoreUnmarkedBlocks, taught, unrelated, this::rescoreErrorPage),
                text.decision(),
                text.templates(),
                Pass.SKIP);
    }

    private void copyLanguage(UnitTable table) {
        table.setOtherLanguage(!story.isEnglish());
        if (!isMistakenForEnglish()) {
            table.setLanguage(storyTable::language);
        }
    }

    private void copyTopic(UnitTable table) {
        table.setTopic(isMistakenForEnglish() ? ArticleTopic.NONE : storyTable.topic());
    }

    /** A short story in another language can pass for English in its own table, which lacks the declared language. */
    private boolean isMistakenForEnglish() {
        return !story.isEnglish() && !storyTable.isOtherLanguage();
    }

    /** Lets the text model decide the English blocks about which the markup says nothing. */
    private void rescoreUnmarkedBlocks(UnitTable table) {
        if (!story.isWholePage() || table.isOtherLanguage()) {
            return;
        }
        BlockScores blocks = page.scorer().blocks();
        for (int block = 0; block < table.size(); block++) {
            Unit asText = storyTable.ofLine(block);
            if (blocks.isUnmarked(block) && asText.prediction.labels().equals(MarkupScorer.LABELS)) {
                Unit unit = table.get(block);
                unit.adopt(asText);
                unit.markupStoryProbability = Logistic.of(-blocks.score(block, false));
            }
        }
    }

    /** Drops every block if the story is an error message or a bot check. */
    private void rescoreErrorPage(UnitTable table) {
        if (!story.mayBeErrorPage()) {
            return;
        }
        IntStream.range(0, storyTable.size())
                .mapToObj(storyTable::get)
                .filter(unit -> unit.basis == Basis.ERROR_PAGE && unit.decision == Decision.DROP)
                .findFirst()
                .ifPresent(message -> adoptEverywhere(message, table));
    }

    private static void adoptEverywhere(Unit source, UnitTable table) {
        for (int block = 0; block < table.size(); block++) {
            table.get(block).adopt(source);
        }
    }
}
