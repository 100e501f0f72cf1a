package org.parasift.train.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.metrics.FloatList;

/** Predictions of an imperfect classifier for labels of unequal frequency. Some articles are harder than others. */
public final class SimulatedPredictions {
    private SimulatedPredictions() {}

    /** Returns sorted labels; two are {@code on-topic} and {@code spam}. */
    public static List<String> labels(int count) {
        return count == 2
                ? Guesses.LABELS
                : IntStream.range(0, count)
                        .mapToObj(label -> "l" + (1000 + label))
                        .toList();
    }

    public static List<Prediction> of(int articles, int rowsAnArticle, int labelCount, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> labels = labels(labelCount);
        List<Prediction> rows = new ArrayList<>();
        for (int article = 0; article < articles; article++) {
            double signal = 4 * random.nextDouble();
            for (int row = 0; row < rowsAnArticle; row++) {
                int actual = random.ints(2, 0, labelCount).min().orElseThrow();
                rows.add(row("a" + article, labels, actual, signal, random));
            }
        }
        return rows;
    }

    private static Prediction row(String id, List<String> labels, int actual, double signal, SplittableRandom random) {
        float[] probabilities = new float[labels.size()];
        float sum = 0;
        int best = 0;
        for (int label = 0; label < probabilities.length; label++) {
            probabilities[label] = (float) StrictMath.exp(random.nextGaussian() + (label == actual ? signal : 0));
            sum += probabilities[label];
            best = probabilities[label] > probabilities[best] ? label : best;
        }
        for (int label = 0; label < probabilities.length; label++) {
            probabilities[label] /= sum;
        }
        return new Prediction(
                Example.ofText(id, "text", labels.get(actual), ""), labels.get(best), FloatList.of(probabilities));
    }
}
