package org.parasift.classify.internal.pass;

import org.parasift.classify.Basis;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.language.EnglishCheck;
import org.parasift.classify.internal.language.LanguageDetector;
import org.parasift.classify.internal.language.Letters;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnknownLanguageScorer;
import org.parasift.classify.internal.segment.ArticleTopic;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.Segment;
import org.parasift.classify.internal.segment.SegmentScores;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.classify.internal.text.LineForm;

/** Withdraws the spam prediction for a segment in another language than its English article, such as a quotation. */
public final class ForeignParagraphPass implements Pass {
    /** Shorter segments may be names or menus. */
    private static final int MIN_LENGTH = 60;

    /** An article with this fraction in other languages probably has short segments in them too. */
    private static final double MIXED = 0.15;

    private final PreparedText text;
    private final EnglishCheck check;
    private final boolean overridesTopic;
    private final SegmentScores evenOdds;
    private final Letters letters = new Letters();

    /** Creates the pass. Unless {@code overridesTopic}, a quotation is dropped along with its off-topic article. */
    public ForeignParagraphPass(TextModelScorer textScorer, LanguageDetector language, boolean overridesTopic) {
        this.text = textScorer.text();
        this.check = language.englishCheck();
        this.overridesTopic = overridesTopic;
        this.evenOdds = new SegmentScores(textScorer);
        evenOdds.compute(UnknownLanguageScorer.of(textScorer.model()), 0);
    }

    @Override
    public void run(SegmentTable table) {
        if (table.isOtherLanguage() || isDroppedWhole(table)) {
            return;
        }
        boolean mixed = table.otherLanguageFraction() >= MIXED;
        for (int i = 0; i < table.size(); i++) {
            Segment segment = table.get(i);
            // The letters of a line of links may be those of URLs.
            if (!segment.canBeRescored() || text.form(i) == LineForm.LINKS) {
                continue;
            }
            if (isForeign(segment) || (mixed && isProbablyForeign(segment))) {
                segment.prediction.set(evenOdds, ArticleTopic.NONE);
                segment.basis = Basis.UNKNOWN_LANGUAGE;
            }
        }
    }

    private boolean isDroppedWhole(SegmentTable table) {
        return !overridesTopic && table.filteredTopic().status() == Topic.Status.OFF_TOPIC && !isLargelyForeign(table);
    }

    /** Tests whether a third of the prose is in another language, in which case the English topic score is unreliable. */
    private boolean isLargelyForeign(SegmentTable table) {
        if (table.otherLanguageFraction() == 0) {
            return false; // reading every segment would slow English articles by 6%
        }
        if (3 * table.otherLanguageFraction() >= 1) {
            return true;
        }
        long prose = 0;
        long foreign = 0;
        for (int i = 0; i < table.size(); i++) {
            Segment segment = table.get(i);
            if (isLong(segment)) {
                prose += segment.length();
            }
            if (isForeign(segment)) {
                foreign += segment.length();
            }
        }
        return 3 * foreign >= prose;
    }

    private boolean isForeign(Segment segment) {
        if (!isLong(segment)) {
            return false;
        }
        char[] chars = text.page().chars();
        letters.count(chars, segment.start, segment.end);
        // Bylines and menus, which are most of the long spam, need no closer look.
        return (letters.areMostlyNonLatin() || letters.formLatinProse())
                && check.measure(chars, segment.start, segment.end).isOther();
    }

    private boolean isProbablyForeign(Segment segment) {
        return check.isProbablyOther(text.page().chars(), segment.start, segment.end);
    }

    private boolean isLong(Segment segment) {
        return segment.length() >= MIN_LENGTH
                || Letters.weightedLength(text.page().chars(), segment.start, segment.end) >= MIN_LENGTH;
    }
}
