package org.parasift.builder.network;

import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.parasift.classify.internal.parts.network.Dense;
import org.parasift.classify.internal.parts.network.ForwardPass;
import org.parasift.classify.internal.parts.network.Layers;
import org.parasift.classify.internal.parts.network.RowProducts;
import org.parasift.classify.internal.parts.network.Window;
import org.parasift.classify.internal.score.Output;

/** Computes the gradients for the last run of a {@link ForwardPass}, by backpropagation. Owned by one thread. */
final class BackwardPass {
    /** The derivatives of the loss by each unit's outputs, which the caller fills. */
    final float[][] outputErrors = new float[Window.MAX_UNITS][Output.COUNT];

    /** The same for the score of {@link Layers#alone}. */
    final float[][] aloneErrors = new float[Window.MAX_UNITS][1];

    /** The resulting derivatives by the first inputs of each unit. */
    final float[][] inputErrors;

    /** The sum of the gradients since it was last cleared. */
    final Layers gradients;

    private final Layers layers;
    private final ForwardPass forward;
    private final int width;
    private final RowProducts products = new RowProducts();
    private final IdentityHashMap<Dense, Transposed> transposed = new IdentityHashMap<>();
    private final float[] column = new float[Window.MAX_UNITS];
    private final float[] carried;
    private final float[][] gateErrors;
    private float[][] errors;
    private float[][] earlierErrors;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Transposed(float[][] weights, Dense gradient) {}

    /** Creates the pass. Only the first {@code trainedInputs} inputs get derivatives. */
    BackwardPass(Layers layers, ForwardPass forward, int trainedInputs) {
        this.layers = layers;
        this.forward = forward;
        width = layers.width();
        gradients = Layers.of(layers.input().inputs(), width, layers.recurrent().size());
        inputErrors = new float[Window.MAX_UNITS][trainedInputs];
        gateErrors = new float[Window.MAX_UNITS][2 * width];
        errors = new float[Window.MAX_UNITS][2 * width];
        earlierErrors = new float[Window.MAX_UNITS][2 * width];
        carried = new float[width];
        List<Dense> all = layers.all();
        for (int i = 0; i < all.size(); i++) {
            int inputs = i == 0 ? trainedInputs : all.get(i).inputs();
            transposed.put(
                    all.get(i),
                    new Transposed(
                            new float[all.get(i).outputs()][inputs],
                            gradients.all().get(i)));
        }
        refresh();
    }

    /** Copies the weights after they have changed. */
    void refresh() {
        transposed.forEach((layer, copy) -> {
            for (int out = 0; out < copy.weights.length; out++) {
                for (int in = 0; in < copy.weights[out].length; in++) {
                    copy.weights[out][in] = layer.weights()[in][out];
                }
            }
        });
    }

    /** Adds the gradients of the first units. Dropout has multiplied the states that it kept by {@code scale}. */
    void run(int units, float scale) {
        int depth = layers.recurrent().size();
        clear(errors, units);
        propagate(layers.output(), forward.states(depth), outputErrors, errors, units);
        while (depth-- > 0) {
            Layers.Recurrent layer = layers.recurrent().get(depth);
            rectify(forward.states(depth + 1), units, scale);
            clear(earlierErrors, units);
            propagate(layer.mix(), forward.states(depth), errors, earlierErrors, units);
            float[][] used = errors;
            errors = earlierErrors;
            earlierErrors = used;
            unscan(depth, units - 1, -1, -1, 0);
            unscan(depth, 0, units, 1, width / 2);
            propagate(layer.gates(), forward.states(depth), gateErrors, errors, units);
        }
        propagate(layers.alone(), forward.states(0), aloneErrors, errors, units);
        rectify(forward.states(0), units, scale);
        clear(inputErrors, units);
        propagate(layers.input(), forward.inputs(), errors, inputErrors, units);
    }

    private static void clear(float[][] rows, int units) {
        for (int unit = 0; unit < units; unit++) {
            Arrays.fill(rows[unit], 0);
        }
    }

    /** Adds the gradient of a layer, and the derivatives by its inputs. */
    private void propagate(Dense layer, float[][] inputs, float[][] byOutput, float[][] byInput, int units) {
        Transposed own = Objects.requireNonNull(transposed.get(layer));
        for (int in = 0; in < layer.inputs(); in++) {
            for (int unit = 0; unit < units; unit++) {
                column[unit] = inputs[unit][in];
            }
            products.add(column, byOutput, units, own.gradient.weights()[in], layer.outputs());
        }
        Arrays.fill(column, 0, units, 1);
        products.add(column, byOutput, units, own.gradient.bias(), layer.outputs());
        for (int unit = 0; unit < units; unit++) {
            products.add(byOutput[unit], own.weights, layer.outputs(), byInput[unit], own.weights[0].length);
        }
    }

    /** Passes the errors of some states through their ReLU and dropout. */
    private void rectify(float[][] states, int units, float scale) {
        for (int unit = 0; unit < units; unit++) {
            for (int i = 0; i < width; i++) {
                errors[unit][i] *= scale * Math.signum(states[unit][i]);
            }
        }
    }

    /** Converts the errors of half of each context to those of the gates and candidates, against the direction of the scan. */
    private void unscan(int depth, int first, int end, int step, int from) {
        Arrays.fill(carried, 0);
        for (int unit = first; unit != end; unit += step) {
            float[] state = forward.states(depth)[unit];
            float[] squashed = forward.gates(depth)[unit];
            float[] own = errors[unit];
            float[] result = gateErrors[unit];
            for (int i = from; i < from + width / 2; i++) {
                float gate = 0.5f + 0.5f * squashed[i];
                float candidate = squashed[width + i];
                result[i] = carried[i] * 0.5f * (candidate - state[width + i]) * slope(squashed[i]);
                result[width + i] = carried[i] * gate * slope(candidate);
                // Tiny errors would become subnormal numbers, which are many times slower.
                float next = own[width + i] + carried[i] * (1 - gate);
                carried[i] = Math.abs(next) < 1e-20f ? 0 : next;
            }
        }
    }

    /** Returns the derivative of the squashing function, given its value. */
    private static float slope(float squashed) {
        float rest = Math.max(0, 1 - squashed * squashed);
        return rest * (float) Math.sqrt(rest);
    }
}
