package org.parasift.classify.internal.parts.network;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.parasift.classify.internal.score.Output;

/**
 * The dense layers of a network, in the order of the {@link ForwardPass}.
 *
 * @param input turns the embeddings and numbers of a unit into its first state
 * @param alone scores that state, without the states of other units
 * @param recurrent each revise the state of every unit, given those around it
 * @param output gives one value per {@link Output} for the last state
 */
public record Layers(Dense input, Dense alone, List<Recurrent> recurrent, Dense output) {
    /**
     * A recurrent layer in both directions.
     *
     * @param gates gives a gate for each value of the context, followed by its candidate
     * @param mix gives the next state from a state followed by its context
     */
    public record Recurrent(Dense gates, Dense mix) {}

    public Layers {
        recurrent = List.copyOf(recurrent);
        int width = input.outputs();
        boolean fits = width % 2 == 0 && hasSize(alone, width, 1) && hasSize(output, width, Output.COUNT);
        for (Recurrent layer : recurrent) {
            fits &= hasSize(layer.gates, width, 2 * width) && hasSize(layer.mix, 2 * width, width);
        }
        if (!fits) {
            throw new IllegalArgumentException("the layers of the network do not fit a state of " + width + " values");
        }
    }

    /** Creates layers whose weights are zero. */
    public static Layers of(int inputs, int width, int depth) {
        return of(inputs, width, depth, Dense::of);
    }

    /** Creates each layer from its numbers of inputs and outputs, in the order of {@link #all}. */
    static Layers of(int inputs, int width, int depth, BiFunction<Integer, Integer, Dense> layer) {
        Dense input = layer.apply(inputs, width);
        Dense alone = layer.apply(width, 1);
        List<Recurrent> recurrent = new ArrayList<>();
        while (recurrent.size() < depth) {
            recurrent.add(new Recurrent(layer.apply(width, 2 * width), layer.apply(2 * width, width)));
        }
        return new Layers(input, alone, recurrent, layer.apply(width, Output.COUNT));
    }

    private static boolean hasSize(Dense layer, int inputs, int outputs) {
        return layer.inputs() == inputs && layer.outputs() == outputs;
    }

    /** Returns the number of values in a state. */
    public int width() {
        return input.outputs();
    }

    /** Lists the layers in a fixed order. */
    public List<Dense> all() {
        List<Dense> all = new ArrayList<>(List.of(input, alone));
        recurrent.forEach(layer -> all.addAll(List.of(layer.gates, layer.mix)));
        all.add(output);
        return all;
    }
}
