package org.parasift.train.news.internal.segments;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.parasift.classify.Trees;
import org.parasift.classify.internal.legacy.pieces.PieceColumns;
import org.parasift.classify.internal.segmenter.Segment;
import org.parasift.classify.internal.weights.Logistic;
import org.parasift.train.fit.ColumnTable;
import org.parasift.train.fit.TreeFitter;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.segments.PieceRows.Extracted;
import org.parasift.train.news.internal.segments.PieceRows.Row;

/**
 * Trains the trees that score pieces, and selects their thresholds out of fold. A piece counts as story and as boilerplate
 * in proportion to its characters, so the trees learn to keep one that hides a missed break.
 */
final class PieceTraining {
    /** A piece of this length has weight 1. */
    private static final double UNIT_LENGTH = 100;

    /** The index of the text model's log-odds among the features. */
    private static final int OWN_SCORE = PieceColumns.NAMES.indexOf("score:own");

    private final Settings settings;
    private final List<Sample> samples;

    /** The trees without each fold, and then those trained on all. */
    private final List<Trees> trees;

    /**
     * The pieces of one rendering of an article.
     *
     * @param selects the kind of piece whose threshold the sample helps to select, or {@link Segment.Kind#LINE} for none
     */
    record Sample(Extracted pieces, int fold, double weight, Segment.Kind selects) {}

    /** The weighted story characters that are lost if a piece with this probability is dropped. */
    private record Loss(double probability, double characters) {}

    PieceTraining(List<Sample> samples, int folds, Settings settings) {
        this.settings = settings;
        this.samples = samples;
        this.trees = IntStream.rangeClosed(0, folds)
                .parallel()
                .mapToObj(this::without)
                .toList();
    }

    private Trees without(int fold) {
        int interval = settings.integer("segments.pieces.easy-interval");
        SplittableRandom random = new SplittableRandom(settings.seed());
        double easyMargin = settings.number("segments.pieces.easy-margin");
        ColumnTable table = new ColumnTable(PieceColumns.NAMES);
        for (Sample sample : samples) {
            for (Row row : sample.fold == fold ? List.<Row>of() : sample.pieces.rows()) {
                float score = row.piece().features()[OWN_SCORE];
                boolean isEasy = (row.spam() == 0 && score < -easyMargin) || (row.story() == 0 && score > easyMargin);
                if (!isEasy || random.nextInt(interval) == 0) {
                    add(row, sample.weight * (isEasy ? interval : 1), table);
                }
            }
        }
        return TreeFitter.fit(table, settings.trees("segments.pieces"), settings.seed());
    }

    /** Long pieces count more, but only by the square root of their length. */
    private void add(Row row, double weight, ColumnTable table) {
        double perCharacter = weight / Math.sqrt(UNIT_LENGTH * Math.max(1, row.story() + row.spam()));
        double cost = row.cutsSentence() ? settings.number("segments.pieces.cut-sentence-weight") : 1;
        table.add(row.piece().features(), false, (float) (perCharacter * row.story() * cost));
        table.add(row.piece().features(), true, (float) (perCharacter * row.spam()));
    }

    /** Returns the trees without each fold, and then those that are trained on all samples. */
    List<Trees> trees() {
        return trees;
    }

    /** Returns the lowest threshold at which the samples for a kind of piece keep a fraction of their story. */
    double threshold(Segment.Kind kind, double recall) {
        double story = 0;
        List<Loss> losses = new ArrayList<>();
        for (Sample sample : samples) {
            if (sample.selects == kind) {
                story += sample.weight * sample.pieces.story();
                addLosses(sample, losses);
            }
        }
        losses.sort(Comparator.comparingDouble(Loss::probability).reversed());
        double min = settings.number("segments.min-drop-threshold");
        double lost = 0;
        for (Loss loss : losses) {
            lost += loss.characters;
            if (lost > (1 - recall) * story) {
                return Math.max(min, Math.ceil(loss.probability * 10_000) / 10_000);
            }
        }
        return min;
    }

    /** Tied pieces are dropped only if all of them would be. */
    private void addLosses(Sample sample, List<Loss> losses) {
        List<Row> rows = sample.pieces.rows();
        for (int first = 0, end; first < rows.size(); first = end) {
            double lowest = Double.POSITIVE_INFINITY;
            int story = 0;
            for (end = first;
                    end == first || (end < rows.size() && rows.get(end).piece().isTied());
                    end++) {
                lowest = Math.min(
                        lowest,
                        trees.get(sample.fold).score(rows.get(end).piece().features()));
                story += rows.get(end).story();
            }
            if (story > 0 && rows.get(first).piece().kind() == sample.selects) {
                losses.add(new Loss(Logistic.of(lowest), sample.weight * story));
            }
        }
    }
}
