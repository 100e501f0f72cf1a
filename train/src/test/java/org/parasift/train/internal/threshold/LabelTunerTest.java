package org.parasift.train.internal.threshold;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.threshold.LabelTarget.AtLeast;
import org.parasift.train.internal.threshold.LabelTarget.Metric;
import org.parasift.train.internal.threshold.ThresholdTrial.Output;

class LabelTunerTest {
    private static final int ROWS = 500;
    private static final int SAMPLES = 200;
    private static final double TARGET = 0.8;

    private final List<Example> rows = IntStream.range(0, ROWS)
            .mapToObj(i -> Example.ofText("t" + i, "text " + i, "yes", ""))
            .toList();
    private final Corpus corpus = new Corpus(
            "sample", "sample", true, rows.stream().map(Example::article).toList(), rows, new TreeMap<>(), 0);
    private final SamplingUnits units =
            new SamplingUnits("text", IntStream.range(0, ROWS).boxed().collect(Collectors.toMap(i -> "t" + i, i -> i)));

    /** The probabilities are uniform and calibrated, so a threshold t has the precision (1 + t) / 2 and the recall 1 - t * t. */
    private ThresholdTrial sample(Random random) {
        List<Double> probabilities = random.doubles(ROWS).boxed().toList();
        DoubleFunction<List<Output>> outputs = threshold ->
                probabilities.stream().map(p -> new Output(p >= threshold, p)).toList();
        return new ThresholdTrial(
                "yes",
                new TestRows(corpus, rows, List.of(), false),
                probabilities.stream().map(p -> random.nextDouble() < p).toList(),
                OptionalDouble.of(0.5),
                false,
                outputs.apply(0.5),
                outputs);
    }

    @ParameterizedTest
    @EnumSource
    void aSupportedTargetRarelyFailsOnThePopulation(Metric metric) {
        Random random = new Random(1);
        List<Double> reached = Stream.generate(() -> new LabelTuner(sample(random), units))
                .limit(SAMPLES)
                .flatMap(tuner -> tuner.select(new AtLeast(metric, TARGET)).stream())
                .filter(LabelTuner.Result::isSupported)
                .map(LabelTuner.Result::threshold)
                .map(t -> metric == Metric.PRECISION ? (1 + t) / 2 : 1 - t * t)
                .toList();

        assertThat(reached).hasSizeGreaterThan(SAMPLES * 9 / 10);
        assertThat(reached).filteredOn(value -> value < TARGET).hasSizeLessThan(SAMPLES * 8 / 100);
        assertThat(reached.stream().mapToDouble(Double::doubleValue).average().orElseThrow())
                .isLessThan(TARGET + 0.08);
    }
}
