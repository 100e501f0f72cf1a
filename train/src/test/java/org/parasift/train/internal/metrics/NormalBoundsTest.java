package org.parasift.train.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.train.eval.Guesses;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.eval.SimulatedPredictions;
import org.parasift.train.internal.eval.PairedComparison;

/** The intervals of large data agree with the bootstrap, and contain the true scores. */
class NormalBoundsTest {
    private static final int TRIALS = 200;

    @ParameterizedTest
    @CsvSource({"3000, 1, 2", "1000, 5, 2", "2000, 1, 5", "1000, 3, 8"})
    void theyAgreeWithTheBootstrap(int articles, int rowsAnArticle, int labels) {
        Metrics metrics = metrics(labels, SimulatedPredictions.of(articles, rowsAnArticle, labels, 1));
        Bounds normal = new NormalBounds(metrics);
        Bounds bootstrap = new BootstrapBounds(metrics, true, 1);
        List<Function<Bounds, Range>> all = List.of(
                Bounds::accuracy, Bounds::macroF1, of -> of.f1(1), Bounds::averagePrecision, Bounds::calibrationError);

        for (Function<Bounds, Range> metric : all) {
            assertClose(metric.apply(normal), metric.apply(bootstrap));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void theIntervalOfADifferenceAgreesWithTheBootstrap(int labels) {
        List<Prediction> a = SimulatedPredictions.of(1000, 2, labels, 1);
        List<Prediction> other = SimulatedPredictions.of(1000, 2, labels, 2);
        List<Prediction> b = IntStream.range(0, a.size())
                .mapToObj(i -> i % 5 > 0
                        ? a.get(i)
                        : new Prediction(
                                a.get(i).example(),
                                other.get(i).label(),
                                other.get(i).probabilities()))
                .toList();
        List<String> names = SimulatedPredictions.labels(labels);
        // One article fewer is too few for the jackknife.
        int fewer = a.size() - 2;

        PairedComparison jackknife = PairedComparison.of(names, a, b, Guesses.articles(a), 1);
        PairedComparison bootstrap =
                PairedComparison.of(names, a.subList(0, fewer), b.subList(0, fewer), Guesses.articles(a), 1);

        assertClose(range(jackknife.f1()), range(bootstrap.f1()));
        assertClose(range(jackknife.averagePrecision()), range(bootstrap.averagePrecision()));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 40})
    void theEffectOfARowIsWhatTheMetricLosesWithoutIt(int labels) {
        List<Prediction> rows = new ArrayList<>(SimulatedPredictions.of(60, 1, labels, 1));
        rows.addAll(List.copyOf(rows.subList(0, 10))); // ties
        Metrics all = metrics(labels, rows);

        for (int row = 0; row < rows.size(); row++) {
            List<Prediction> others = new ArrayList<>(rows);
            others.remove(row);
            Metrics rest = metrics(labels, others);
            assertThat(new double[] {
                        all.averagePrecision.effects()[row],
                        all.counts.macroF1Effects(all.rows)[row],
                        all.counts.f1Effects(all.rows, 1)[row],
                        all.calibration.effects()[row]
                    })
                    .containsExactly(
                            new double[] {
                                all.averagePrecision.value() - rest.averagePrecision.value(),
                                all.counts.macroF1() - rest.counts.macroF1(),
                                all.counts.f1(1) - rest.counts.f1(1),
                                all.calibrationError() - rest.calibrationError()
                            },
                            within(1e-12));
        }
    }

    /** The reference is Wilson's interval for 81 of 263, from Newcombe (1998). */
    @Test
    void repeatingTheRowsOfEachArticleDoesNotNarrowAProportion() {
        Proportion proportion = new Proportion();
        for (int trial = 0; trial < 263 * 4; trial++) {
            proportion.add(trial / 4, trial / 4 < 81);
        }

        assertThat(proportion.wilson().low()).isCloseTo(0.2553, within(1e-4));
        assertThat(proportion.wilson().high()).isCloseTo(0.3662, within(1e-4));
    }

    /** Of 200 intervals, 190 should contain the true score, with a standard deviation of 3. */
    @ParameterizedTest
    @CsvSource({"1, 2", "4, 2", "1, 5", "3, 20"})
    @Tag("slow")
    void theyContainTheTrueScores(int rowsAnArticle, int labels) {
        List<String> names = SimulatedPredictions.labels(labels);
        Map<String, Double> truth =
                values(Scores.of(names, SimulatedPredictions.of(200_000, 1, labels, 0), 1, Intervals.NONE));
        Map<String, Integer> held = new TreeMap<>();
        for (int trial = 1; trial <= TRIALS; trial++) {
            Scores scores = Scores.of(names, SimulatedPredictions.of(1000, rowsAnArticle, labels, trial), 1);
            truth.forEach((metric, value) -> {
                Scores.Interval interval =
                        Objects.requireNonNull(scores.intervals().get(metric));
                held.merge(metric, interval.low() <= value && value <= interval.high() ? 1 : 0, Integer::sum);
            });
        }

        assertThat(held)
                .allSatisfy((metric, count) -> assertThat(count).as(metric).isGreaterThanOrEqualTo(181));
    }

    private static Map<String, Double> values(Scores scores) {
        String last = scores.labels().getLast();
        Map<String, Double> values = new TreeMap<>();
        values.put("accuracy", scores.accuracy());
        values.put("macroF1", scores.macroF1());
        values.put("f1 " + last, scores.label(last).f1());
        values.put("averagePrecision", scores.averagePrecision());
        values.put("ece", scores.ece());
        if (last.equals("spam")) {
            values.put("kept", scores.kept());
            values.put("recallAtKept", scores.recallAtKept());
        }
        return values;
    }

    /** The percentiles of a bootstrap are themselves uncertain by some percent of the width. */
    private static void assertClose(Range actual, Range expected) {
        double width = expected.high() - expected.low();
        assertThat(actual.low()).isCloseTo(expected.low(), within(0.12 * width));
        assertThat(actual.high()).isCloseTo(expected.high(), within(0.12 * width));
    }

    private static Range range(PairedComparison.Difference difference) {
        return new Range(difference.interval().low(), difference.interval().high());
    }

    private static Metrics metrics(int labels, List<Prediction> predictions) {
        List<PredictionTable.Row> rows = predictions.stream()
                .map(row -> new PredictionTable.Row(row.example(), row.label(), row.probabilities(), true))
                .toList();
        return new Metrics(new PredictionTable(
                SimulatedPredictions.labels(labels), rows, row -> row.article().id()));
    }
}
