package org.parasift.train.news.internal.segments;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.parasift.classify.Trees;
import org.parasift.classify.internal.segmenter.Piece;
import org.parasift.classify.internal.segmenter.PieceFeatures;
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
    private static final int OWN_SCORE = PieceFeatures.NAMES.indexOf("score:own");

    private final Settings settings;
    private final List<Sample> samples;

    /** The trees without each fold, and then those trained on all. */
    private final List<Trees> trees;

    /**
     * The pieces of one rendering of an article.
     *
     * @param isRepresentative whether the article was selected at random and rendered without noise
     */
    record Sample(Extracted pieces, Scraper scraper, int fold, double weight, boolean isRepresentative) {}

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
        double easyMargin = settings.number("segments.pieces.easy-margin");
        SplittableRandom random = new SplittableRandom(settings.seed());
        ColumnTable table = new ColumnTable(PieceFeatures.NAMES);
        for (Sample sample : samples) {
            for (Row row : sample.fold == fold ? List.<Row>of() : sample.pieces.rows()) {
                boolean isEasy = row.spam() == 0 && row.features()[OWN_SCORE] < easyMargin;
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
        table.add(row.features(), false, (float) (perCharacter * row.story() * cost));
        table.add(row.features(), true, (float) (perCharacter * row.spam()));
    }

    /** Returns the trees that are trained on all samples. */
    Trees trees() {
        return trees.get(trees.size() - 1);
    }

    /** Returns the lowest threshold at which articles joined with spaces keep the target fraction of their story. */
    double flattenedThreshold() {
        List<Sample> flattened = representative(Scraper.ONE_SPACE);
        double lostInLines = flattened.stream()
                .mapToDouble(sample -> sample.weight * sample.pieces.lost())
                .sum();
        double allowed =
                (1 - settings.number("segments.flattened.target-recall")) * storyChars(flattened) - lostInLines;
        return threshold(flattened, Piece.Kind.FLATTENED, allowed);
    }

    /** Returns the lowest threshold at which ordinary articles lose almost no story beyond their dropped lines. */
    double attachedThreshold() {
        List<Sample> ordinary = representative(Scraper.TRUE_LINES);
        double allowed = (1 - settings.number("segments.attached.target-recall")) * storyChars(ordinary);
        return Math.max(flattenedThreshold(), threshold(ordinary, Piece.Kind.ATTACHED, allowed));
    }

    private List<Sample> representative(Scraper scraper) {
        return samples.stream()
                .filter(sample -> sample.isRepresentative && sample.scraper == scraper)
                .toList();
    }

    private static double storyChars(List<Sample> selected) {
        return selected.stream()
                .mapToDouble(sample -> sample.weight * sample.pieces.story())
                .sum();
    }

    private double threshold(List<Sample> selected, Piece.Kind kind, double allowedLoss) {
        List<Loss> losses = new ArrayList<>();
        for (Sample sample : selected) {
            for (Row row : sample.pieces.rows()) {
                if (row.kind() == kind && row.story() > 0) {
                    losses.add(new Loss(
                            Logistic.of(trees.get(sample.fold).score(row.features())), sample.weight * row.story()));
                }
            }
        }
        losses.sort(Comparator.comparingDouble(Loss::probability).reversed());
        double min = settings.number("segments.min-drop-threshold");
        double lost = 0;
        for (Loss loss : losses) {
            lost += loss.characters;
            if (lost > allowedLoss) {
                return Math.max(min, Math.ceil(loss.probability * 10_000) / 10_000);
            }
        }
        return min;
    }
}
