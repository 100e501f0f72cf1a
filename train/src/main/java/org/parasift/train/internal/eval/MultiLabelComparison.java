package org.parasift.train.internal.eval;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelPrediction;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.metrics.Binomial;
import org.parasift.train.internal.metrics.Bootstrap;
import org.parasift.train.internal.metrics.PermutationTest;

/**
 * Compares two multi-label models on the same texts, with the tests of {@link PairedComparison}. Micro F1 decides. The average
 * precision is that of each text's ranking of the labels, and a text is correct if all its labels are.
 */
public final class MultiLabelComparison {
    private static final int ROUNDS = 2000;

    private MultiLabelComparison() {}

    /** One model's result for a text. */
    private record Row(int unit, Set<String> actual, Set<String> predicted, long correct, double averagePrecision) {
        boolean isCorrect() {
            return actual.equals(predicted);
        }
    }

    /** The weighted sums that the metrics are computed from. */
    private static final class Totals {
        private double correct;
        private double actualOrPredicted;
        private double precisions;
        private double labelledTexts;

        Totals add(List<Row> rows, IntToDoubleFunction weightOfUnit) {
            for (Row row : rows) {
                double weight = weightOfUnit.applyAsDouble(row.unit());
                correct += weight * (double) row.correct();
                actualOrPredicted +=
                        weight * (row.actual().size() + row.predicted().size());
                precisions += weight * row.averagePrecision();
                labelledTexts += row.actual().isEmpty() ? 0 : weight;
            }
            return this;
        }

        double f1() {
            return correct == 0 ? 0 : 2 * correct / actualOrPredicted;
        }

        double averagePrecision() {
            return labelledTexts == 0 ? 0 : precisions / labelledTexts;
        }
    }

    /** Scores both models on at least one text. Labels that a model does not know count as missed. */
    public static PairedComparison of(
            MultiLabelClassifier first,
            MultiLabelClassifier second,
            MultiLabelCorpus corpus,
            SamplingUnits units,
            long seed) {
        Map<Integer, Integer> numbers = new HashMap<>();
        int[] unitOf = corpus.texts().counted().stream()
                .mapToInt(row -> numbers.computeIfAbsent(units.of(row), unit -> numbers.size()))
                .toArray();
        List<Row> a = rows(first, corpus, unitOf);
        List<Row> b = rows(second, corpus, unitOf);
        Bootstrap bootstrap = new Bootstrap(numbers.size(), ROUNDS, seed, weights -> {
            Totals before = new Totals().add(a, unit -> weights[unit]);
            Totals after = new Totals().add(b, unit -> weights[unit]);
            return new double[] {after.f1() - before.f1(), after.averagePrecision() - before.averagePrecision()};
        });
        double chance = PermutationTest.probability(
                numbers.size(), seed, swapped -> swappedF1(b, a, swapped) - swappedF1(a, b, swapped));
        int differing = (int) IntStream.range(0, a.size())
                .filter(i -> !a.get(i).predicted().equals(b.get(i).predicted()))
                .map(i -> unitOf[i])
                .distinct()
                .count();
        Totals ofA = new Totals().add(a, unit -> 1);
        Totals ofB = new Totals().add(b, unit -> 1);
        long onlyA = onlyCorrectIn(a, b);
        long onlyB = onlyCorrectIn(b, a);
        return new PairedComparison(
                a.size(),
                a.size(),
                "micro F1",
                new PairedComparison.Difference(
                        ofA.f1(), ofB.f1(), new Scores.Interval(bootstrap.low(0), bootstrap.high(0))),
                new PairedComparison.Difference(
                        ofA.averagePrecision(),
                        ofB.averagePrecision(),
                        new Scores.Interval(bootstrap.low(1), bootstrap.high(1))),
                onlyA,
                onlyB,
                Binomial.mcNemar(onlyA, onlyB),
                new PairedComparison.Units(units.name(), numbers.size(), differing),
                chance);
    }

    private static List<Row> rows(MultiLabelClassifier model, MultiLabelCorpus data, int[] unitOf) {
        MultiLabelCorpus corpus = data.spelledLike(model.labels());
        return IntStream.range(0, corpus.size())
                .parallel()
                .mapToObj(text -> {
                    MultiLabelPrediction prediction = model.predict(corpus.input(text));
                    Set<String> actual = Set.copyOf(corpus.labels(text));
                    long correct = prediction.labels().stream()
                            .filter(actual::contains)
                            .count();
                    List<String> ranking = model.labels().stream()
                            .sorted(Comparator.comparingDouble(label -> -prediction.probability(label)))
                            .toList();
                    return new Row(
                            unitOf[text],
                            actual,
                            Set.copyOf(prediction.labels()),
                            correct,
                            averagePrecision(ranking, actual));
                })
                .toList();
    }

    private static double averagePrecision(List<String> ranking, Set<String> actual) {
        double sum = 0;
        int found = 0;
        for (int rank = 1; rank <= ranking.size(); rank++) {
            if (actual.contains(ranking.get(rank - 1))) {
                found++;
                sum += (double) found / rank;
            }
        }
        return sum / Math.max(1, actual.size());
    }

    private static double swappedF1(List<Row> own, List<Row> other, double[] swapped) {
        return new Totals()
                .add(own, unit -> 1 - swapped[unit])
                .add(other, unit -> swapped[unit])
                .f1();
    }

    private static long onlyCorrectIn(List<Row> one, List<Row> other) {
        return IntStream.range(0, one.size())
                .filter(i -> one.get(i).isCorrect() && !other.get(i).isCorrect())
                .count();
    }
}
