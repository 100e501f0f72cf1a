package org.parasift.builder.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.internal.parts.network.ForwardPass;
import org.parasift.classify.internal.parts.network.Layers;
import org.parasift.classify.internal.parts.network.RowProducts;
import org.parasift.classify.internal.score.Output;

/** Compares every derivative with a difference quotient. The loss is a random linear function of all outputs. */
class BackwardPassTest {
    private static final int INPUTS = 5;
    private static final int TRAINED_INPUTS = 3;
    private static final int WIDTH = 6;
    private static final float STEP = 1e-3f;

    private Layers layers = Layers.of(INPUTS, WIDTH, 0);
    private ForwardPass forward = new ForwardPass(layers);
    private BackwardPass backward = new BackwardPass(layers, forward, TRAINED_INPUTS);
    private int units;
    private float scale;

    @ParameterizedTest
    @CsvSource({"1, 2, 1", "7, 0, 1", "7, 1, 1", "7, 2, 1", "5, 2, 1.25"})
    void gradientsEqualDifferenceQuotients(int unitCount, int depth, float dropoutScale) {
        SplittableRandom random = new SplittableRandom(1);
        units = unitCount;
        scale = dropoutScale;
        layers = Layers.of(INPUTS, WIDTH, depth);
        NetworkFitter.initialize(layers, random);
        layers.all().forEach(layer -> fill(layer.bias(), random));
        forward = new ForwardPass(layers);
        backward = new BackwardPass(layers, forward, TRAINED_INPUTS);
        for (int unit = 0; unit < units; unit++) {
            fill(forward.input(unit), random);
            fill(backward.outputErrors[unit], random);
            fill(backward.aloneErrors[unit], random);
        }
        loss();
        backward.run(units, scale);

        List<float[]> weights = Adam.rows(layers);
        List<float[]> gradients = Adam.rows(backward.gradients);
        for (int row = 0; row < weights.size(); row++) {
            assertDerivatives(weights.get(row), gradients.get(row));
        }
        for (int unit = 0; unit < units; unit++) {
            assertDerivatives(forward.input(unit), backward.inputErrors[unit]);
        }
    }

    private static void fill(float[] values, SplittableRandom random) {
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) random.nextDouble(-1, 1);
        }
    }

    private void assertDerivatives(float[] values, float[] derivatives) {
        for (int i = 0; i < derivatives.length; i++) {
            float value = values[i];
            values[i] = value + STEP;
            double above = loss();
            values[i] = value - STEP;
            double below = loss();
            values[i] = value;
            assertThat((double) derivatives[i]).isCloseTo((above - below) / (2 * STEP), within(0.005));
        }
    }

    private double loss() {
        forward.run(units, state -> {
            for (int i = 0; i < WIDTH; i++) {
                state[i] *= scale > 1 && i == 0 ? 0 : scale;
            }
        });
        double loss = 0;
        float[] alone = new float[1];
        for (int unit = 0; unit < units; unit++) {
            for (Output output : Output.values()) {
                loss += (double) backward.outputErrors[unit][output.ordinal()] * forward.output(unit, output);
            }
            layers.alone().apply(forward.states(0)[unit], alone, new RowProducts());
            loss += (double) backward.aloneErrors[unit][0] * alone[0];
        }
        return loss;
    }
}
