package org.parasift.classify.internal.legacy;

import org.parasift.classify.Basis;
import org.parasift.classify.internal.parts.language.LearnedCheck;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnknownLanguageScorer;
import org.parasift.classify.internal.text.SentenceEnds;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitPrediction;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;

/**
 * Lets the text model read the English units of an article in another language. Such a unit gets the higher of its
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
    public void run(UnitTable table) {
        if (!table.isOtherLanguage() || table.isGarbled()) {
            return;
        }
        boolean[] english = new boolean[table.size()];
        int lastOfStory = -1;
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            english[i] = check.isCertainlyEnglish(text.page().chars(), unit.start, unit.end);
            lastOfStory = english[i] || unit.prediction.isSpam() ? lastOfStory : i;
        }
        boolean storyPrecedes = false;
        boolean inQuotation = false;
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            String line = english[i] ? line(i) : "";
            if (!line.isEmpty()) {
                boolean quoted = inQuotation || OPENING_MARKS.indexOf(line.charAt(0)) >= 0;
                rescore(unit, table, quoted, storyPrecedes && i < lastOfStory && isSentence(line));
                inQuotation = quoted && CLOSING_MARKS.indexOf(line.charAt(line.length() - 1)) < 0;
            } else {
                boolean isStory = !unit.prediction.isSpam();
                storyPrecedes |= isStory;
                inQuotation = isStory && i + 1 < english.length && english[i + 1] && endsWithColon(line(i));
            }
        }
    }

    /** A sentence within the story may be a quotation without marks, such as an embedded post. */
    private void rescore(Unit unit, UnitTable table, boolean quoted, boolean sentenceWithinStory) {
        UnitScores scores = new UnitScores(textScorer);
        scores.compute(scorer, unit.index);
        UnitPrediction asEnglish = new UnitPrediction(scores);
        asEnglish.set(scores, table.filteredTopic());
        double change = asEnglish.spamProbability() - unit.prediction.spamProbability();

        boolean mayBeQuoted = quoted || sentenceWithinStory;
        boolean removes = change > 0 && asEnglish.isSpam() && !mayBeQuoted && !mayBeTitle(unit.index);
        boolean keeps = unit.prediction.isSpam() && !asEnglish.isSpam() && mayBeQuoted;
        if (removes || keeps) {
            unit.prediction.set(scores, table.filteredTopic());
            unit.basis = Basis.PARAGRAPH;
        } else if (quoted && unit.prediction.isSpam() && !unit.prediction.isDecidedByTopic()) {
            scores.compute(UnknownLanguageScorer.of(textScorer.model()), 0);
            unit.prediction.set(scores, ArticleTopic.NONE);
            unit.basis = Basis.UNKNOWN_LANGUAGE;
        }
    }

    /** On its own, a headline or a title in a list looks like a teaser. A few words may not even be English. */
    private boolean mayBeTitle(int unit) {
        String line = line(unit);
        return !isSentence(line) && (unit == 0 || line.length() < SHORT_TITLE);
    }

    private String line(int unit) {
        return text.page().paragraphText(unit).strip();
    }

    private static boolean isSentence(String line) {
        return line.length() >= SENTENCE_LENGTH || SentenceEnds.isTerminated(line, line.length());
    }

    private static boolean endsWithColon(String line) {
        return line.endsWith(":") || line.endsWith("：");
    }
}
