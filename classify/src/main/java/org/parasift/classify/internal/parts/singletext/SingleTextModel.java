package org.parasift.classify.internal.parts.singletext;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.parts.unrelated.ContentWeights;
import org.parasift.classify.internal.parts.unrelated.UnrelatedTuning;

/**
 * A linear model of the log-odds of spam for texts without an article, fitted to a user's table. It reads the text and what the rest of
 * the model makes of it. Immutable and thread-safe.
 *
 * @param inputs a weight for each {@link Input}
 * @param words the intercept, and the weights of the sparse features of the model's recipe
 * @param subwords the weights of the network's subwords and vectors
 * @param maxLength the most characters of a text; a longer one is an article without line breaks
 * @param knowsOtherLanguages whether the table had enough text that is not English to remove such text
 */
public record SingleTextModel(
        List<Double> inputs,
        LinearWeights words,
        UnrelatedTuning subwords,
        int maxLength,
        boolean knowsOtherLanguages) {

    /** The dense inputs, in the order of the model file. */
    public enum Input {
        /** The log-odds of spam after all other passes. */
        MODEL_SCORE("single:model"),
        /** The network's log-odds alone, which ignore the topic. */
        NETWORK_SCORE("single:network"),
        /** The logarithm of the length in hundreds of characters. */
        LENGTH("single:length"),
        /** 0.5 if the text ends like a sentence, and otherwise -0.5. */
        ENDS_SENTENCE("single:ending");

        private final String feature;

        Input(String feature) {
            this.feature = feature;
        }

        /** Returns the name in an explanation. */
        public String feature() {
            return feature;
        }
    }

    public SingleTextModel {
        inputs = List.copyOf(inputs);
        inputs.forEach(weight -> ContentWeights.requireBounded(weight.floatValue()));
        if (inputs.size() != Input.values().length || words.outputs() != 1 || maxLength < 0) {
            throw new IllegalArgumentException("a model for single texts with " + inputs.size() + " inputs, "
                    + words.outputs() + " outputs and the length limit " + maxLength);
        }
    }

    /** Creates a regression whose weights are all 0, and which reads every language. */
    public static SingleTextModel untrained(int dimensions, int maxLength) {
        return new SingleTextModel(
                Collections.nCopies(Input.values().length, 0.0),
                wordWeights(0, new TreeMap<>()),
                new UnrelatedTuning(new TreeMap<>(), new float[dimensions]),
                maxLength,
                true);
    }

    private static LinearWeights wordWeights(double bias, SortedMap<Long, Double> byKey) {
        return LinearWeights.sorted(
                new double[] {bias},
                byKey.keySet().stream().mapToLong(Long::longValue).toArray(),
                byKey.values().stream().mapToDouble(Double::doubleValue).toArray());
    }

    /** Returns the regression whose log-odds are the sum of these and another's. */
    public SingleTextModel plus(SingleTextModel other) {
        SortedMap<Long, Double> byKey = new TreeMap<>();
        for (LinearWeights part : List.of(words, other.words)) {
            for (int row = 0; row < part.rows(); row++) {
                byKey.merge(part.key(row), (double) part.weight(row, 0), Double::sum);
            }
        }
        return new SingleTextModel(
                IntStream.range(0, inputs.size())
                        .mapToObj(i -> inputs.get(i) + other.inputs.get(i))
                        .toList(),
                wordWeights(words.biases()[0] + other.words.biases()[0], byKey),
                subwords.plus(other.subwords),
                Math.max(maxLength, other.maxLength),
                knowsOtherLanguages || other.knowsOtherLanguages);
    }

    public void write(ModelWriter to) throws IOException {
        to.writeAll(inputs, to::writeDouble);
        WeightSections.writeWeights(words, Optional.empty(), true, to);
        subwords.write(to);
        to.writeInt(maxLength);
        to.writeBoolean(knowsOtherLanguages);
    }

    public static SingleTextModel read(ModelReader from) {
        double[] inputs = from.readDoubles(from.readCount(Double.BYTES, "inputs"), "input weight");
        return new SingleTextModel(
                Arrays.stream(inputs).boxed().toList(),
                WeightSections.readWeights(from, Optional.empty()),
                UnrelatedTuning.read(from),
                from.readInt("length limit"),
                from.readChoice(2, "languages of single texts") == 1);
    }
}
