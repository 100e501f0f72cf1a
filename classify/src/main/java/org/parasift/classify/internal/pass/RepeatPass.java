package org.parasift.classify.internal.pass;

import java.nio.CharBuffer;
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
import org.parasift.classify.internal.text.Copies;
import org.parasift.classify.internal.text.PlaceColumns;
import org.parasift.features.text.Buffers;

/**
 * Drops exact copies of earlier paragraphs, in any language. A short sentence that returns later may be a refrain, and a
 * copy under another question or heading has a new meaning, so both are left to the model.
 */
public final class RepeatPass implements Pass {
    /** Shorter lines also repeat within a story, as answers, sub-headings and table cells. */
    private static final int MIN_LENGTH = 60;

    /** The same for a copy that does not directly follow its original. */
    private static final int MIN_DISTANT_LENGTH = 120;

    /** The same for a copy of the first line, which is usually the headline. */
    private static final int MIN_HEADLINE_LENGTH = 20;

    private final PreparedText text;
    private final boolean cleansOtherLanguages;
    private final SegmentScores scores;
    private final SegmentPrediction candidate;
    private final Copies<CharBuffer> copies = new Copies<>();

    /** For each segment, the first one with the same text. */
    private int[] originals = {};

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
        copies.clear();
        originals = Buffers.fit(originals, table.size());
        for (int i = 0; i < table.size(); i++) {
            int copy = copies.add(chars(table.get(i)));
            originals[i] = copy < 0 ? i : originals[copy];
        }
        int next = 0;
        while (next < table.size()) {
            next += originals[next] == next ? 1 : readCopy(originals[next], next, table);
        }
    }

    /** Rescores a run of copied segments if it is redundant, and returns their number. */
    private int readCopy(int original, int copy, SegmentTable table) {
        int count = 0;
        int length = 0;
        while (original + count < copy
                && copy + count < table.size()
                && originals[original + count] == originals[copy + count]) {
            Segment segment = table.get(copy + count++);
            length += Letters.weightedLength(text.page().chars(), segment.start, segment.end);
        }
        boolean redundant = isRedundant(original, copy, count, length, table);
        for (int i = 0; redundant && i < count; i++) {
            if (!table.get(original + i).prediction.isSpam()) {
                rescore(table.get(copy + i), table);
            }
        }
        return count;
    }

    private boolean isRedundant(int original, int copy, int count, int length, SegmentTable table) {
        if (original == 0) {
            return length >= MIN_HEADLINE_LENGTH;
        }
        if (original + count == copy) {
            return length >= MIN_LENGTH;
        }
        return length >= MIN_DISTANT_LENGTH
                && !PlaceColumns.isNewPlace(lineBefore(original, table), lineBefore(copy, table));
    }

    private void rescore(Segment segment, SegmentTable table) {
        candidate.set(scores, table.filteredTopic());
        if (candidate.spamProbability() > segment.prediction.spamProbability()) {
            segment.prediction.set(scores, table.filteredTopic());
            segment.basis = segment.basis == Basis.JOINED_LINES ? Basis.JOINED_LINES : Basis.PARAGRAPH;
        }
    }

    private String lineBefore(int segment, SegmentTable table) {
        return segment == 0 ? "" : chars(table.get(segment - 1)).toString();
    }

    private CharBuffer chars(Segment segment) {
        return CharBuffer.wrap(text.page().chars(), segment.start, segment.length());
    }
}
