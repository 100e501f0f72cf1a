package org.parasift.classify.internal.pass;

import java.nio.CharBuffer;
import java.util.HashMap;
import java.util.Map;
import org.parasift.classify.Basis;
import org.parasift.classify.internal.language.Letters;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.RepeatScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.Segment;
import org.parasift.classify.internal.segment.SegmentPrediction;
import org.parasift.classify.internal.segment.SegmentScores;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.classify.internal.text.PlaceColumns;

/**
 * Drops exact copies of an earlier paragraph of the story, in any language. A copy under another question or heading has
 * a new meaning, and is left to the model.
 */
public final class RepeatPass implements Pass {
    /** Shorter lines also repeat within a story, as answers, sub-headings and table cells. */
    private static final int MIN_LENGTH = 60;

    private final PreparedText text;
    private final boolean cleansOtherLanguages;
    private final SegmentScores scores;
    private final SegmentPrediction candidate;

    /** Creates the pass. Unless {@code cleansOtherLanguages}, it leaves articles in other languages whole. */
    public RepeatPass(TextModelScorer textScorer, boolean cleansOtherLanguages) {
        this.cleansOtherLanguages = cleansOtherLanguages;
        this.text = textScorer.text();
        this.scores = new SegmentScores(textScorer);
        OutputLayer outputLayer =
                OutputLayer.logistic(textScorer.model().outputLayer().labels());
        scores.compute(new RepeatScorer(outputLayer), 0);
        this.candidate = new SegmentPrediction(scores);
    }

    @Override
    public void run(SegmentTable table) {
        if (table.isGarbled() || (table.isOtherLanguage() && !cleansOtherLanguages)) {
            return;
        }
        Map<CharBuffer, Segment> originals = new HashMap<>();
        for (int i = 0; i < table.size(); i++) {
            Segment segment = table.get(i);
            Segment original = originals.putIfAbsent(chars(segment), segment);
            if (original != null && isRedundant(segment, original, table)) {
                rescore(segment, table);
            }
        }
    }

    private boolean isRedundant(Segment copy, Segment original, SegmentTable table) {
        return !original.prediction.isSpam()
                && Letters.weightedLength(text.page().chars(), copy.start, copy.end) >= MIN_LENGTH
                && !PlaceColumns.isNewPlace(lineBefore(original, table), lineBefore(copy, table));
    }

    private void rescore(Segment segment, SegmentTable table) {
        candidate.set(scores, table.filteredTopic());
        if (candidate.spamProbability() > segment.prediction.spamProbability()) {
            segment.prediction.set(scores, table.filteredTopic());
            segment.basis = segment.basis == Basis.JOINED_LINES ? Basis.JOINED_LINES : Basis.PARAGRAPH;
        }
    }

    private String lineBefore(Segment segment, SegmentTable table) {
        return segment.index == 0 ? "" : chars(table.get(segment.index - 1)).toString();
    }

    private CharBuffer chars(Segment segment) {
        return CharBuffer.wrap(text.page().chars(), segment.start, segment.length());
    }
}
