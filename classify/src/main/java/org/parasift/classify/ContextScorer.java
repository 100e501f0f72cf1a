package org.parasift.classify;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.tree.BitSlicedTrees;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.Page;

/**
 * Scores the paragraphs of a text by trees: all at once, which is faster than one by one, then each a second time by trees that
 * see its columns and what the first scores of all others say of its surroundings ({@link ContextColumns}). Owned by one thread.
 */
final class ContextScorer {
    /** So many paragraphs keep their columns from the first scoring; of a longer text they are extracted again. */
    private static final int KEPT = 1024;

    /** What the first score for foreign prose must be beyond an even chance to count, where it has no second one. */
    static final double FOREIGN_BAR = 1;

    /** Second scores: for site spam, and for foreign prose. */
    static final int MOST_OUTPUTS = 2;

    private final int columns;
    private final int outputs;
    private final ContextColumns context = new ContextColumns();
    private final Trees.Scratch firstScratch;
    private final Trees.Scratch secondScratch;
    private final float[][] batch = new float[BitSlicedTrees.ROWS][];
    /** Paragraph {@code p} has row {@code p % KEPT}. */
    private float[][] rows = {};

    private double[] first = {};
    private double[] gains = {};
    private int paragraphs;
    /** Whether {@link #context} is that of the open text. */
    private boolean described;

    private int from;
    private int end;

    /**
     * A scorer.
     *
     * @param columns of a paragraph, those of its surroundings not counted
     * @param outputs the number of first scores
     */
    ContextScorer(int columns, int outputs) {
        this.columns = columns;
        this.outputs = outputs;
        this.firstScratch = new Trees.Scratch(columns, outputs);
        this.secondScratch = new Trees.Scratch(columns + ContextColumns.names().size(), MOST_OUTPUTS);
    }

    /** The names of the columns that the second trees see. */
    static List<String> names(List<String> columns) {
        List<String> names = new ArrayList<>(columns);
        names.addAll(ContextColumns.names());
        return List.copyOf(names);
    }

    /** Must be called when another text is opened. */
    void forget() {
        paragraphs = 0;
        end = 0;
        described = false;
    }

    /** Writes the scores of a paragraph; a text of one paragraph has no second ones. */
    void score(
            FeatureExtractor extractor,
            Page page,
            int paragraph,
            Trees trees,
            Optional<RunSmoothing> smoothing,
            Optional<Trees> second,
            double[] into) {
        read(extractor, page, trees, smoothing);
        System.arraycopy(first, paragraph * outputs, into, 0, outputs);
        if (second.isPresent() && paragraphs > 1) {
            scoreAgain(extractor, page, paragraph, second.get(), into);
        }
    }

    /**
     * Writes second scores in place of the first ones for site spam and for foreign prose. Of older models the first one for
     * foreign prose counts, lower by {@value #FOREIGN_BAR}.
     */
    private void scoreAgain(FeatureExtractor extractor, Page page, int paragraph, Trees second, double[] into) {
        if (paragraph < from || paragraph >= end) {
            from = paragraph;
            end = Math.min(paragraphs, from + BitSlicedTrees.ROWS);
            for (int p = from; p < end; p++) {
                batch[p - from] = row(extractor, page, p);
            }
            second.score(batch, end - from, secondScratch);
        }
        int at = (paragraph - from) * second.outputs();
        into[0] = secondScratch.scores[at];
        into[1] = second.outputs() > 1 ? secondScratch.scores[at + 1] : into[1] - FOREIGN_BAR;
    }

    /** The columns of a paragraph and of its surroundings; valid until the next call for another batch. */
    float[] row(FeatureExtractor extractor, Page page, int paragraph) {
        if (!described) {
            context.open(page, first, outputs);
            described = true;
        }
        float[] row = rows[paragraph % KEPT];
        if (paragraphs > KEPT) {
            extractor.fill(page, paragraph, row);
        }
        context.fill(paragraph, row, columns);
        return row;
    }

    /** Finds the first scores of all paragraphs, once a text. */
    void read(FeatureExtractor extractor, Page page, Trees trees, Optional<RunSmoothing> smoothing) {
        if (paragraphs > 0) {
            return;
        }
        paragraphs = page.paragraphs();
        makeRoom();
        for (int start = 0; start < paragraphs; start += BitSlicedTrees.ROWS) {
            int count = Math.min(BitSlicedTrees.ROWS, paragraphs - start);
            for (int i = 0; i < count; i++) {
                batch[i] = rows[(start + i) % KEPT];
                extractor.fill(page, start + i, batch[i]);
            }
            trees.score(batch, count, firstScratch);
            System.arraycopy(firstScratch.scores, 0, first, start * outputs, count * outputs);
        }
        if (smoothing.isPresent()) {
            smooth(smoothing.get());
        }
    }

    private void smooth(RunSmoothing how) {
        // What is added to one score must not count for its neighbours: all are found before any is changed.
        for (int p = 0; p < paragraphs; p++) {
            gains[p] = how.gain(first, outputs, p, paragraphs);
        }
        for (int p = 0; p < paragraphs; p++) {
            first[p * outputs + how.output()] += gains[p];
        }
    }

    private void makeRoom() {
        if (gains.length < paragraphs) {
            int room = Math.max(paragraphs, 2 * gains.length);
            first = new double[room * outputs];
            gains = new double[room];
        }
        int old = rows.length;
        int needed = Math.min(KEPT, paragraphs);
        if (old < needed) {
            rows = Arrays.copyOf(rows, Math.min(KEPT, Math.max(needed, 2 * old)));
            for (int i = old; i < rows.length; i++) {
                rows[i] = new float[columns + ContextColumns.names().size()];
            }
        }
    }
}
