package org.parasift.classify.internal.pass;

import org.parasift.classify.Basis;
import org.parasift.classify.internal.language.LearnedCheck;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.StandaloneScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.Segment;
import org.parasift.classify.internal.segment.SegmentPrediction;
import org.parasift.classify.internal.segment.SegmentScores;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.classify.internal.text.SentenceEnds;

/**
 * Lets the text model read the English segments of an article in another language. Such a segment gets the higher of its
 * two spam probabilities, which removes a cookie notice, unless it is a quotation, which gets the lower one.
 */
public final class EnglishParagraphPass implements Pass {
    private static final String QUOTATION_MARKS = "\"'“”„‘«»「『";

    private final PreparedText text;
    private final LearnedCheck check;
    private final StandaloneScorer scorer;
    private final TextModelScorer textScorer;

    public EnglishParagraphPass(TextModelScorer textScorer, LearnedCheck check) {
        this.text = textScorer.text();
        this.check = check;
        this.scorer = new StandaloneScorer(textScorer);
        this.textScorer = textScorer;
    }

    @Override
    public void run(SegmentTable table) {
        if (!table.isOtherLanguage() || table.isGarbled()) {
            return;
        }
        boolean storyFollows = false;
        for (int i = table.size() - 1; i >= 0; i--) {
            Segment segment = table.get(i);
            if (check.isCertainlyEnglish(text.page().chars(), segment.start, segment.end)) {
                rescore(segment, table, storyFollows);
            } else {
                storyFollows |= !segment.prediction.isSpam();
            }
        }
    }

    private void rescore(Segment segment, SegmentTable table, boolean storyFollows) {
        SegmentScores scores = new SegmentScores(textScorer);
        scores.compute(scorer, segment.index);
        SegmentPrediction asEnglish = new SegmentPrediction(scores);
        asEnglish.set(scores, table.filteredTopic());
        double change = asEnglish.spamProbability() - segment.prediction.spamProbability();

        String own = text.page().paragraphText(segment.index).strip();
        boolean quoted = QUOTATION_MARKS.indexOf(own.charAt(0)) >= 0 || followsColon(segment);
        // A sentence within the story may be a quotation without marks, such as an embedded post.
        boolean mayBeQuoted = quoted || (storyFollows && SentenceEnds.isTerminated(own, own.length()));
        boolean removes = change > 0 && asEnglish.isSpam() && !quoted;
        boolean keeps = segment.prediction.isSpam() && !asEnglish.isSpam() && mayBeQuoted;
        if (removes || keeps) {
            segment.prediction.set(scores, table.filteredTopic());
            segment.basis = Basis.PARAGRAPH;
        }
    }

    private boolean followsColon(Segment segment) {
        if (segment.index == 0) {
            return false;
        }
        String previous = text.page().paragraphText(segment.index - 1).strip();
        return previous.endsWith(":") || previous.endsWith("：");
    }
}
