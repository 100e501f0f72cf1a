package org.parasift.builder.network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.parasift.classify.internal.parts.network.Dense;
import org.parasift.classify.internal.parts.network.Layers;

/** Updates dense layers by AdamW (Loshchilov and Hutter 2019), after clipping the gradient to length 1. */
final class Adam {
    private static final float MEAN_DECAY = 0.9f;
    private static final float SQUARE_DECAY = 0.999f;

    /** Added to every gradient, so that the averages of an unused weight do not decay to slow subnormal numbers. */
    private static final float TINY = 1e-15f;

    private final List<float[]> weights;
    private final List<float[]> gradients;
    private final List<float[]> means;
    private final List<float[]> squares;
    private final float weightDecay;
    private int steps;

    Adam(Layers layers, Layers gradients, float weightDecay) {
        this.weights = rows(layers);
        this.gradients = rows(gradients);
        this.means = weights.stream().map(row -> new float[row.length]).toList();
        this.squares = weights.stream().map(row -> new float[row.length]).toList();
        this.weightDecay = weightDecay;
    }

    /** Lists every row of weights and every bias. */
    static List<float[]> rows(Layers layers) {
        List<float[]> rows = new ArrayList<>();
        for (Dense layer : layers.all()) {
            rows.addAll(List.of(layer.weights()));
            rows.add(layer.bias());
        }
        return rows;
    }

    /** Takes one step, and clears the gradients. */
    void step(float rate) {
        steps++;
        float clip = (float) Math.min(1, 1 / length(gradients));
        float meanScale = (float) (rate / (1 - StrictMath.pow(MEAN_DECAY, steps)));
        float squareScale = (float) (1 / (1 - StrictMath.pow(SQUARE_DECAY, steps)));
        float kept = 1 - rate * weightDecay;
        for (int row = 0; row < weights.size(); row++) {
            float[] weight = weights.get(row);
            float[] gradient = gradients.get(row);
            float[] mean = means.get(row);
            float[] square = squares.get(row);
            for (int i = 0; i < weight.length; i++) {
                float own = clip * gradient[i] + TINY;
                mean[i] = MEAN_DECAY * mean[i] + (1 - MEAN_DECAY) * own;
                square[i] = SQUARE_DECAY * square[i] + (1 - SQUARE_DECAY) * own * own;
                weight[i] =
                        kept * weight[i] - meanScale * mean[i] / ((float) Math.sqrt(squareScale * square[i]) + 1e-8f);
            }
            Arrays.fill(gradient, 0);
        }
    }

    private static double length(List<float[]> rows) {
        double sum = 0;
        for (float[] row : rows) {
            for (float value : row) {
                sum += value * value;
            }
        }
        return Math.sqrt(sum);
    }
}
