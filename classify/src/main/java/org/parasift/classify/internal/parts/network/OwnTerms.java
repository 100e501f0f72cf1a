package org.parasift.classify.internal.parts.network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.parasift.classify.Reason;
import org.parasift.features.internal.network.EncodedUnit;
import org.parasift.features.internal.network.Input;
import org.parasift.features.internal.network.RowSum;
import org.parasift.token.Tokenizer;

/**
 * Splits the score that a unit has {@linkplain Layers#alone alone} into one term per word and per family of numbers. That score is linear
 * in the inputs once it is known which values of the first state are positive, so the terms sum to it.
 */
public final class OwnTerms {
    private final Network network;
    private final EncodedUnit unit;

    /** The weight of each input, and then the bias. */
    private final double[] slopes;

    private OwnTerms(Network network, EncodedUnit unit, float[] state) {
        this.network = network;
        this.unit = unit;
        Dense input = network.layers().input();
        Dense alone = network.layers().alone();
        slopes = new double[input.inputs() + 1];
        slopes[input.inputs()] = alone.bias()[0];
        for (int i = 0; i < slopes.length; i++) {
            float[] row = i < input.inputs() ? input.weights()[i] : input.bias();
            for (int j = 0; j < row.length; j++) {
                slopes[i] += state[j] > 0 ? row[j] * alone.weights()[j][0] : 0;
            }
        }
    }

    /** Returns the terms of a unit, starting with the bias, given its first state and the text that it was encoded from. */
    public static List<Reason> of(Network network, EncodedUnit unit, float[] state, char[] chars) {
        OwnTerms terms = new OwnTerms(network, unit, state);
        List<Reason> reasons = new ArrayList<>();
        reasons.add(new Reason("bias", 1, terms.slopes[terms.slopes.length - 1]));
        terms.addFeatures(chars, reasons);
        terms.addNumbers(reasons);
        return reasons;
    }

    private void addFeatures(char[] chars, List<Reason> reasons) {
        int size = network.embeddings().columns();
        float[] embedding = new float[size];
        RowSum sum = new RowSum(network.embeddings());
        Map<String, Double> byName = new LinkedHashMap<>();
        for (int bag = 0; bag < EncodedUnit.BAGS; bag++) {
            for (int feature = unit.bagStart(bag); feature < unit.bagEnd(bag); feature++) {
                Arrays.fill(embedding, 0);
                sum.add(unit.row(feature, network.embeddings().rows()));
                sum.moveTo(embedding, 0, unit.bagWeight(bag));
                String name = bag == EncodedUnit.SHAPES
                        ? "shape:pattern"
                        : "word:" + Tokenizer.fold(unit.text(feature, chars));
                byName.merge(name, product(embedding, 0, size, bag * size), Double::sum);
            }
        }
        byName.forEach((name, term) -> reasons.add(new Reason(name, 1, term)));
    }

    private void addNumbers(List<Reason> reasons) {
        float[] numbers = unit.numbers();
        int first = EncodedUnit.BAGS * network.embeddings().columns();
        // The numbers are scaled and overlap, so only the sum of a family means something to a reader.
        Map<String, Double> byFamily = new LinkedHashMap<>();
        for (Input input : Input.values()) {
            int i = input.ordinal();
            byFamily.merge(input.family() + ":overall", numbers[i] * slopes[first + i], Double::sum);
        }
        byFamily.forEach((name, term) -> reasons.add(new Reason(name, 1, term)));
        reasons.add(new Reason("meaning:vector", 1, product(numbers, Input.COUNT, numbers.length, first)));
    }

    private double product(float[] values, int from, int to, int firstSlope) {
        double sum = 0;
        for (int i = from; i < to; i++) {
            sum += values[i] * slopes[firstSlope + i];
        }
        return sum;
    }
}
