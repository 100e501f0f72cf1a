package org.parasift.classify.internal.pass;

import org.parasift.classify.Basis;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.language.LanguageDetector;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnknownLanguageScorer;
import org.parasift.classify.internal.segment.ArticleTopic;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.Segment;
import org.parasift.classify.internal.segment.SegmentScores;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.token.Tokens;

/** Withdraws the spam prediction for a segment in another language than its English article, such as a quotation. */
public final class ForeignParagraphPass implements Pass {
    /** Shorter segments may be names or menus. */
    private static final int MIN_LENGTH = 60;

    private final PreparedText text;
    private final LanguageDetector language;
    private final boolean overridesTopic;
    private final SegmentScores evenOdds;
    private final Tokens tokens = new Tokens();

    /** Creates the pass. Unless {@code overridesTopic}, a quotation is dropped along with its off-topic article. */
    public ForeignParagraphPass(TextModelScorer textScorer, LanguageDetector language, boolean overridesTopic) {
        this.text = textScorer.text();
        this.language = language;
        this.overridesTopic = overridesTopic;
        this.evenOdds = new SegmentScores(textScorer);
        evenOdds.compute(UnknownLanguageScorer.of(textScorer.model()), 0);
    }

    @Override
    public void run(SegmentTable table) {
        if (table.isOtherLanguage() || isDroppedWhole(table)) {
            return;
        }
        for (int i = 0; i < table.size(); i++) {
            Segment segment = table.get(i);
            // The letters of a line of links may be those of URLs.
            if (segment.canBeRescored() && text.form(i) != LineForm.LINKS && isForeign(segment)) {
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
        long prose = 0;
        long foreign = 0;
        for (int i = 0; i < table.size(); i++) {
            Segment segment = table.get(i);
            if (segment.length() >= MIN_LENGTH) {
                prose += segment.length();
            }
            if (isForeign(segment)) {
                foreign += segment.length();
            }
        }
        return 3 * foreign >= prose;
    }

    private boolean isForeign(Segment segment) {
        return segment.length() >= MIN_LENGTH
                && language.isOtherLanguage(text.page().chars(), segment.start, segment.end, tokens);
    }
}
