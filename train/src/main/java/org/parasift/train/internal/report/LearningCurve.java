package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.DoubleConsumer;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.eval.PairedComparison;

/**
 * The scores of uncalibrated models trained on an eighth, a quarter, half and all of the articles. Every size is
 * tested on the same held-out folds (at most three), and each training set contains the smaller ones.
 *
 * @param measure the name of the metric
 * @param folds the number of folds tested
 * @param points in order of increasing size
 * @param doubling half of the data compared with all of it; empty if the half had only one label
 */
public record LearningCurve(String measure, int folds, List<Point> points, Optional<PairedComparison> doubling) {
    private static final int FOLDS = 3;
    private static final List<Integer> PARTS = List.of(8, 4, 2, 1);

    /** Smaller gains do not justify more labelling. */
    private static final double LITTLE = 0.01;

    public LearningCurve {
        points = List.copyOf(points);
    }

    /**
     * One training size: the mean number of articles and rows per fold, and the pooled score with its 95% interval.
     */
    public record Point(long articles, long rows, double score, double low, double high) {}

    /** Fits a model with the settings of the reported run. */
    @FunctionalInterface
    public interface Learner {
        /** Fits a model to rows that have at least two labels. Called from several threads. */
        Model fit(List<Example> rows);
    }

    /**
     * Trains on parts of the training rows of the first folds, sampled by article. If the labels are spam and one other, {@code
     * storyKept} gets the on-topic recall of each point.
     */
    static LearningCurve of(Corpus corpus, Split split, Learner learner, long seed, DoubleConsumer storyKept) {
        List<String> labels = corpus.labels();
        int folds = Math.min(FOLDS, split.folds());
        boolean spam = labels.size() == 2 && labels.contains("spam");
        List<Point> points = new ArrayList<>();
        List<Prediction> half = List.of();
        List<Prediction> all = List.of();
        for (int part : PARTS) {
            List<List<Example>> train = IntStream.range(0, folds)
                    .mapToObj(fold -> sample(split.train(fold), part, seed))
                    .toList();
            half = all;
            all = List.of();
            if (train.stream().allMatch(CrossValidator::canTrain)) {
                all = CrossValidator.DEFAULT.predictions(
                        folds,
                        fold -> corpus.standalone()
                                ? CrossValidator.Fold.of(learner.fit(train.get(fold)), labels, split.test(fold))
                                : CrossValidator.Fold.decided(learner.fit(train.get(fold)), labels, split.test(fold)));
                Scores scores = Scores.of(labels, all, 1);
                points.add(point(scores, spam, train));
                if (spam) {
                    storyKept.accept(scores.kept());
                }
            }
        }
        Optional<PairedComparison> doubling = half.isEmpty() || all.isEmpty()
                ? Optional.empty()
                : Optional.of(PairedComparison.of(labels, half, all, SamplingUnits.of(corpus), seed));
        return new LearningCurve(
                spam ? (corpus.standalone() ? "label F1" : "spam F1") : "macro F1", folds, points, doubling);
    }

    /** States whether labelling more data is likely to help. */
    String conclusion() {
        if (doubling.isEmpty()) {
            return "There are too few articles to say whether more would help.";
        }
        PairedComparison last = doubling.get();
        String change = "Doubling the training data changed the score by "
                + Phrases.signed(last.f1().value());
        if (last.isClear()) {
            return change + ", which is significant: "
                    + (last.f1().value() > 0
                            ? "more data of this kind should help."
                            : "more data of this kind lowers the score.");
        }
        Scores.Interval interval = last.f1().interval();
        return last.units().enough() && interval.high() < LITTLE
                ? change + " (at most " + Phrases.signed(interval.high()) + "): more data of this kind helps little."
                : change + ", which is not significant: it is unclear whether more data would help.";
    }

    private static Point point(Scores scores, boolean spam, List<List<Example>> train) {
        long articles =
                train.stream().mapToLong(part -> Example.byArticle(part).size()).sum();
        long rows = train.stream().mapToLong(List::size).sum();
        Scores.Interval interval =
                scores.intervals().getOrDefault(spam ? "f1 spam" : "macroF1", Scores.Interval.UNKNOWN);
        double score = spam ? scores.label("spam").f1() : scores.macroF1();
        return new Point(articles / train.size(), rows / train.size(), score, interval.low(), interval.high());
    }

    /** Samples a fraction of the articles, at least one. Smaller samples are subsets of larger ones. */
    private static List<Example> sample(List<Example> train, int part, long seed) {
        List<String> ids = new ArrayList<>(Example.byArticle(train).keySet());
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = ids.size() - 1; i > 0; i--) {
            Collections.swap(ids, i, random.nextInt(i + 1));
        }
        Set<String> chosen = Set.copyOf(ids.subList(0, Math.min(ids.size(), Math.max(1, ids.size() / part))));
        return train.stream().filter(row -> chosen.contains(row.article().id())).toList();
    }
}
