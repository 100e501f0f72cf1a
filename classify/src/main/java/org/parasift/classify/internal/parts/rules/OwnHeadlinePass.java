package org.parasift.classify.internal.parts.rules;

import java.util.Locale;
import org.parasift.classify.internal.parts.safeguard.NoticeWording;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.RuleScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.text.Chars;

/** Keeps a headline in capitals inside a line if it may be the story's own: it precedes the story, or is in the title. */
public final class OwnHeadlinePass implements Pass {
    /** A probability of 0.02, as for a caption. */
    private static final double LOG_ODDS = -4;

    /** The story has begun after this many characters that the network takes for story text. */
    private static final int OPENING = 200;

    private final TextModelScorer scorer;
    private final UnitScores headlineScores;

    public OwnHeadlinePass(TextModelScorer scorer) {
        this.scorer = scorer;
        this.headlineScores = new UnitScores(scorer);
        OutputLayer layer = OutputLayer.logistic(scorer.outputLayer().labels());
        headlineScores.compute(new RuleScorer(layer, "line:own-headline", LOG_ODDS), 0);
    }

    @Override
    public void run(UnitTable table) {
        UnitLayout layout = table.layout();
        if (layout == null || layout.segments().isEmpty()) {
            return;
        }
        long story = 0;
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            if (layout.kind(i) != Segment.Kind.CAPITALS) {
                story += unit.scores.logOdds() < 0 ? unit.length() : 0;
            } else if (isOwn(layout.layout().text(i), story, table.settings().title())
                    && NetworkGuess.decides(unit, scorer)) {
                unit.prediction.set(headlineScores, table.filteredTopic());
            }
        }
    }

    private static boolean isOwn(String headline, long storyBefore, String title) {
        return storyBefore < OPENING ? !NoticeWording.isNotice(headline) : isInTitle(headline, title);
    }

    private static boolean isInTitle(String headline, String title) {
        return letters(title.toUpperCase(Locale.ROOT)).contains(letters(headline));
    }

    private static String letters(String text) {
        StringBuilder letters = new StringBuilder();
        text.chars().filter(c -> Chars.isLetter((char) c)).forEach(letters::appendCodePoint);
        return letters.toString();
    }
}
