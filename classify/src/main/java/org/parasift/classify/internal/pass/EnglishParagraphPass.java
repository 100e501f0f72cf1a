package org.parasift.classify.internal.pass;

import org.parasift.classify.Basis;
import org.parasift.classify.internal.language.LearnedCheck;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.StandaloneScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnknownLanguageScorer;
import org.parasift.classify.internal.segment.ArticleTopic;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.Segment;
import org.parasift.classify.internal.segment.SegmentPrediction;
import org.parasift.classify.internal.segment.SegmentScores;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.classify.internal.text.SentenceEnds;

/**
 * Lets the text model read the English segments of an article in another language. Such a segment gets the higher of its
 * two spam probabilities, which removes a cookie notice, unless it may be a quotation. A quotation that both models
 * take for spam, such as an appeal, is marked for review.
 */
public final class EnglishParagraphPass implements Pass {
    private static final String OPENING_MARKS = "\"'“”„‘«»「『–—>";
    private static final String CLOSING_MARKS = "\"'“”’«»」』";

    /** A post of this length counts as a sentence even if it ends with a tag or link. */
    private static final int SENTENCE_LENGTH = 80;

    private static final int SHORT_TITLE = 25;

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
        boolean[] english = new boolean[table.size()];
        int lastOfStory = -1;
        for (int i = 0; i < table.size(); i++) {
            Segment segment = table.get(i);
            english[i] = check.isCertainlyEnglish(text.page().chars(), segment.start, segment.end);
            lastOfStory = english[i] || segment.prediction.isSpam() ? lastOfStory : i;
        }
        boolean storyPrecedes = false;
        boolean inQuotation = false;
        for (int i = 0; i < table.size(); i++) {
            Segment segment = table.get(i);
            String line = english[i] ? line(i) : "";
            if (!line.isEmpty()) {
                boolean quoted = inQuotation || OPENING_MARKS.indexOf(line.charAt(0)) >= 0;
                rescore(segment, table, quoted, storyPrecedes && i < lastOfStory && isSentence(line));
                inQuotation = quoted && CLOSING_MARKS.indexOf(line.charAt(line.length() - 1)) < 0;
            } else {
                boolean isStory = !segment.prediction.isSpam();
                storyPrecedes |= isStory;
                inQuotation = isStory && i + 1 < english.length && english[i + 1] && endsWithColon(line(i));
            }
        }
    }

    /** A sentence within the story may be a quotation without marks, such as an embedded post. */
    private void rescore(Segment segment, SegmentTable table, boolean quoted, boolean sentenceWithinStory) {
        SegmentScores scores = new SegmentScores(textScorer);
        scores.compute(scorer, segment.index);
        SegmentPrediction asEnglish = new SegmentPrediction(scores);
        asEnglish.set(scores, table.filteredTopic());
        double change = asEnglish.spamProbability() - segment.prediction.spamProbability();

        boolean mayBeQuoted = quoted || sentenceWithinStory;
        boolean removes = change > 0 && asEnglish.isSpam() && !mayBeQuoted && !mayBeTitle(segment.index);
        boolean keeps = segment.prediction.isSpam() && !asEnglish.isSpam() && mayBeQuoted;
        if (removes || keeps) {
            segment.prediction.set(scores, table.filteredTopic());
            segment.basis = Basis.PARAGRAPH;
        } else if (quoted && segment.prediction.isSpam() && !segment.prediction.isDecidedByTopic()) {
            scores.compute(UnknownLanguageScorer.of(textScorer.model()), 0);
            segment.prediction.set(scores, ArticleTopic.NONE);
            segment.basis = Basis.UNKNOWN_LANGUAGE;
        }
    }

    /** On its own, a headline or a title in a list looks like a teaser. A few words may not even be English. */
    private boolean mayBeTitle(int segment) {
        String line = line(segment);
        return !isSentence(line) && (segment == 0 || line.length() < SHORT_TITLE);
    }

    private String line(int segment) {
        return text.page().paragraphText(segment).strip();
    }

    private static boolean isSentence(String line) {
        return line.length() >= SENTENCE_LENGTH || SentenceEnds.isTerminated(line, line.length());
    }

    private static boolean endsWithColon(String line) {
        return line.endsWith(":") || line.endsWith("：");
    }
}
