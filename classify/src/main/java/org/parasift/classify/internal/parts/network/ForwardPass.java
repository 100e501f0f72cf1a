package org.parasift.classify.internal.parts.network;

import java.util.Arrays;
import java.util.function.Consumer;
import org.parasift.classify.internal.score.Output;

/**
 * Applies {@link Layers} to consecutive units, and keeps every intermediate value for the backward pass. Owned by one
 * thread.
 *
 * <p>The recurrent layers are minimal gated units (Feng et al. 2024, "Were RNNs all we needed?"). Half of a unit's context
 * sums up the units before it, and half those after it. Each value of it follows
 *
 * <pre>context[next unit] = context[unit] + gate[unit] * (candidate[unit] - context[unit])</pre>
 *
 * so it stays between -1 and 1 in a text of any length. Gates and candidates are squashed by {@code x / sqrt(1 + x * x)},
 * which unlike {@code tanh} is both fast and the same on every machine.
 */
public final class ForwardPass {
    private final Layers layers;
    private final int width;
    private final RowProducts products = new RowProducts();
    private final float[][] inputs = new float[Window.MAX_UNITS][];
    private final float[][] outputs = new float[Window.MAX_UNITS][];

    /** By layer and unit: the state, followed by its context. */
    private final float[][][] states;

    /** By layer and unit: the gates followed by the candidates, each from -1 to 1. */
    private final float[][][] gates;

    public ForwardPass(Layers layers) {
        this.layers = layers;
        this.width = layers.width();
        this.states = new float[layers.recurrent().size() + 1][Window.MAX_UNITS][];
        this.gates = new float[layers.recurrent().size()][Window.MAX_UNITS][];
    }

    /** Returns the array that the caller fills with a unit's inputs. */
    public float[] input(int unit) {
        if (inputs[unit] == null) {
            inputs[unit] = new float[layers.input().inputs()];
            outputs[unit] = new float[Output.COUNT];
            Arrays.stream(states).forEach(layer -> layer[unit] = new float[2 * width]);
            Arrays.stream(gates).forEach(layer -> layer[unit] = new float[2 * width]);
        }
        return inputs[unit];
    }

    /** Computes the outputs of the first units. Training can modify each new state in {@code dropout}. */
    public void run(int units, Consumer<float[]> dropout) {
        computeStates(layers.input(), inputs, states[0], units, dropout);
        for (int depth = 0; depth < gates.length; depth++) {
            Layers.Recurrent layer = layers.recurrent().get(depth);
            for (int unit = 0; unit < units; unit++) {
                layer.gates().apply(states[depth][unit], gates[depth][unit], products);
                squash(gates[depth][unit]);
            }
            scan(states[depth], gates[depth], 0, units, 1, 0);
            scan(states[depth], gates[depth], units - 1, -1, -1, width / 2);
            computeStates(layer.mix(), states[depth], states[depth + 1], units, dropout);
        }
        for (int unit = 0; unit < units; unit++) {
            layers.output().apply(states[gates.length][unit], outputs[unit], products);
        }
    }

    private void computeStates(Dense layer, float[][] in, float[][] out, int units, Consumer<float[]> dropout) {
        for (int unit = 0; unit < units; unit++) {
            float[] state = out[unit];
            layer.apply(in[unit], state, products);
            for (int i = 0; i < width; i++) {
                state[i] = 0.5f * (state[i] + Math.abs(state[i])); // a ReLU
            }
            dropout.accept(state);
        }
    }

    private static void squash(float[] values) {
        for (int i = 0; i < values.length; i++) {
            values[i] /= (float) Math.sqrt(1 + values[i] * values[i]);
        }
    }

    /** Fills the half of each context that starts at {@code from}, in one direction. */
    private void scan(float[][] state, float[][] gate, int first, int end, int step, int from) {
        int to = from + width / 2;
        Arrays.fill(state[first], width + from, width + to, 0);
        for (int unit = first; unit + step != end; unit += step) {
            float[] own = state[unit];
            float[] next = state[unit + step];
            float[] squashed = gate[unit];
            for (int i = from; i < to; i++) {
                float context = own[width + i];
                next[width + i] = context + (0.5f + 0.5f * squashed[i]) * (squashed[width + i] - context);
            }
        }
    }

    /** Returns a unit's log-odds. */
    public float output(int unit, Output output) {
        return outputs[unit][output.ordinal()];
    }

    /** Returns the inputs by unit. */
    public float[][] inputs() {
        return inputs;
    }

    /** Returns the states that a recurrent layer reads, by unit, or the last states for the depth after the last layer. */
    public float[][] states(int depth) {
        return states[depth];
    }

    /** Returns the squashed gates and candidates of a recurrent layer, by unit. */
    public float[][] gates(int depth) {
        return gates[depth];
    }
}
