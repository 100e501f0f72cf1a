package org.parasift.train.internal.topic;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The cross-validated probabilities of a user's examples, and what each threshold does to them. Immutable. */
final class HeldOutTopics {
    /** The recalls whose thresholds are listed with the selected one. */
    private static final List<Double> ALTERNATIVES = List.of(0.99, 0.97, 0.95, 0.9, 0.8);

    /**
     * A held-out article.
     *
     * @param cluster the same number for near-duplicates
     * @param probability empty if the filter does not check the article
     */
    record Scored(int fold, int cluster, boolean onTopic, OptionalDouble probability) {}

    private final List<Scored> scored;
    private final RecallThreshold all;
    private final List<RecallThreshold> withoutFold;

    HeldOutTopics(List<Scored> scored, int folds) {
        this.scored = List.copyOf(scored);
        this.all = estimate(scored, -1);
        this.withoutFold = IntStream.range(0, folds)
                .mapToObj(fold -> estimate(scored, fold))
                .toList();
    }

    /** Returns the number of examples of a class. */
    int articles(boolean onTopic) {
        return count(article -> article.onTopic == onTopic);
    }

    int unchecked() {
        return count(article -> article.probability.isEmpty());
    }

    /** Returns the number of distinct, checked on-topic articles, on which the thresholds rest. */
    int support() {
        return all.articles();
    }

    double defaultRecall() {
        return all.defaultRecall();
    }

    /** Selects the threshold for a recall. Each fold is counted with a threshold that was selected on the other folds. */
    OperatingPoint at(double recall) {
        double[] thresholds =
                withoutFold.stream().mapToDouble(rest -> rest.threshold(recall)).toArray();
        Predicate<Scored> drops = article -> article.probability.orElse(1) < thresholds[article.fold];
        return new OperatingPoint(
                recall,
                support() >= RecallThreshold.articlesFor(recall),
                all.threshold(recall),
                count(drops.and(Scored::onTopic)),
                count(drops.negate().and(article -> !article.onTopic)));
    }

    /** Lists a point among a few others, by rising threshold. Each threshold appears once. */
    List<OperatingPoint> around(OperatingPoint selected) {
        Set<Double> thresholds = new HashSet<>(Set.of(selected.threshold()));
        List<OperatingPoint> points = new ArrayList<>(List.of(selected));
        DoubleStream.concat(
                        DoubleStream.of(defaultRecall()), ALTERNATIVES.stream().mapToDouble(Double::doubleValue))
                .boxed()
                .sorted(Comparator.reverseOrder())
                .map(this::at)
                .forEachOrdered(point -> {
                    if (thresholds.add(point.threshold())) {
                        points.add(point);
                    }
                });
        points.sort(Comparator.comparingDouble(OperatingPoint::threshold));
        return points;
    }

    private static RecallThreshold estimate(List<Scored> scored, int withoutFold) {
        List<Scored> rest = scored.stream()
                .filter(article -> article.fold != withoutFold && article.probability.isPresent())
                .toList();
        return new RecallThreshold(distinct(rest, true), distinct(rest, false));
    }

    /** Takes the lowest probability of each cluster, so that copies of one article count once. */
    private static double[] distinct(List<Scored> scored, boolean onTopic) {
        Map<Integer, Double> lowest = new TreeMap<>();
        for (Scored article : scored) {
            if (article.onTopic == onTopic) {
                lowest.merge(article.cluster, article.probability.orElseThrow(), Math::min);
            }
        }
        return lowest.values().stream().mapToDouble(Double::doubleValue).toArray();
    }

    private int count(Predicate<Scored> test) {
        return (int) scored.stream().filter(test).count();
    }
}
