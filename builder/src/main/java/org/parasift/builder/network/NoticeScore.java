package org.parasift.builder.network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.network.Dense;
import org.parasift.classify.internal.parts.network.Layers;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.network.EncodedUnit;
import org.parasift.features.internal.network.Input;
import org.parasift.train.internal.settings.Settings;

/**
 * A logistic regression that tells notices from story text by the words of a unit alone. The network relies on position
 * and context, and so misses some plain prompts; it adds the part of this score that exceeds a margin.
 *
 * <p>The score is stored in the network's own weights, so it costs no time and needs no code in a classifier. The last
 * column of the embeddings holds the weights of the words. The last value of the first state applies the margin, as any
 * ReLU does, and each later layer copies it. {@link NetworkFitter} leaves both unused.
 */
final class NoticeScore {
    private static final int[] BAGS = {EncodedUnit.WORDS, EncodedUnit.EDGES};
    private static final int EPOCHS = 4;
    private static final int NOTICE_COPIES = 3;

    /** Slows the first updates of a weight, so that a feature that is seen once stays small. */
    private static final float INITIAL_SQUARES = 0.1f;

    /** Brings the weights to the size of the other columns, with which they are quantized. */
    private static final float COLUMN_SCALE = 0.15f;

    /** The log-odds of a unit whose words are unknown. It is fixed, so that such a unit stays far below the margin. */
    private static final float BIAS = -2;

    /** One weight per row of the embeddings, followed by one per dimension of the pretrained vector. */
    private final float[] weights;

    private final int rows;

    private final float margin;
    private final float weight;

    private NoticeScore(Settings settings) {
        rows = settings.integer("network.table-size");
        weights = new float[rows + settings.integer("network.vector-size")];
        margin = settings.floatNumber("network.wording.margin");
        weight = settings.floatNumber("network.wording.weight");
    }

    /** Fits the weights by AdaGrad. */
    static NoticeScore fit(List<Sample> samples, Settings settings) {
        NoticeScore score = new NoticeScore(settings);
        List<Sample.Unit> units = examples(samples);
        float rate = settings.floatNumber("network.wording.learning-rate");
        float[] squares = new float[score.weights.length];
        Random random = new Random(settings.seed());
        for (int epoch = 0; epoch < EPOCHS; epoch++) {
            Collections.shuffle(units, random);
            units.forEach(unit -> score.update(unit, rate, squares));
        }
        return score;
    }

    /**
     * Selects notices and story text, but not the generated texts that quote prompts as story. Copies of a line count a
     * few times at most.
     */
    private static List<Sample.Unit> examples(List<Sample> samples) {
        List<Sample.Unit> units = new ArrayList<>();
        Map<Long, Integer> copies = new HashMap<>();
        for (Sample sample : samples) {
            for (Sample.Unit unit : sample.units()) {
                boolean isNotice = isNotice(unit, sample.source());
                boolean isStory =
                        unit.spam() < 0.5 && (sample.source().isReal() || sample.source() == Sample.Source.NOTICES);
                if (unit.weight() > 0
                        && (isNotice || isStory)
                        && copies.merge(key(unit), 1, Integer::sum) <= (isNotice ? NOTICE_COPIES : 1)) {
                    units.add(unit);
                }
            }
        }
        return units;
    }

    /** Leaves out bylines, because a biography has the words of an obituary, and teasers without a pointer. */
    private static boolean isNotice(Sample.Unit unit, Sample.Source source) {
        boolean isPlain = unit.kind() == Output.PROMO || unit.kind() == Output.FURNITURE;
        return source == Sample.Source.NOTICES ? isPlain || unit.kind() == Output.TEASER : isPlain && source.isReal();
    }

    private static long key(Sample.Unit unit) {
        long key = Math.round(unit.spam());
        for (int feature = 0; feature < unit.inputs().bagEnd(EncodedUnit.WORDS); feature++) {
            key = 31 * key + unit.inputs().row(feature, Integer.MAX_VALUE);
        }
        return key;
    }

    private void update(Sample.Unit unit, float rate, float[] squares) {
        float error = (float) Logistic.of(logOdds(unit.inputs())) - Math.round(unit.spam());
        forEachFeature(unit.inputs(), (index, value) -> {
            float gradient = error * value;
            squares[index] += gradient * gradient;
            weights[index] -= rate * gradient / (float) Math.sqrt(squares[index] + INITIAL_SQUARES);
        });
    }

    /** Returns what the network adds to a unit's log-odds of spam. */
    float of(EncodedUnit unit) {
        return weight * Math.max(0, logOdds(unit) - margin);
    }

    private float logOdds(EncodedUnit unit) {
        float[] sum = {BIAS};
        forEachFeature(unit, (index, value) -> sum[0] += value * weights[index]);
        return sum[0];
    }

    private interface FeatureConsumer {
        void accept(int index, float value);
    }

    private void forEachFeature(EncodedUnit unit, FeatureConsumer consumer) {
        for (int bag : BAGS) {
            float value = unit.bagWeight(bag);
            for (int feature = unit.bagStart(bag); feature < unit.bagEnd(bag); feature++) {
                consumer.accept(unit.row(feature, rows), value);
            }
        }
        for (int i = 0; rows + i < weights.length; i++) {
            consumer.accept(rows + i, unit.numbers()[Input.COUNT + i]);
        }
    }

    /** Stores the score in a trained network. */
    void addTo(Embeddings embeddings, Layers layers) {
        int last = layers.width() - 1;
        for (int row = 0; row < rows; row++) {
            embeddings.setLast(row, COLUMN_SCALE * weights[row]);
        }
        Dense input = layers.input();
        clearOutput(input, last);
        for (int bag = 0; bag < EncodedUnit.BAGS; bag++) {
            connect(input, (bag + 1) * embeddings.size - 1, last, bag == EncodedUnit.SHAPES ? 0 : 1 / COLUMN_SCALE);
        }
        for (int i = 0; rows + i < weights.length; i++) {
            input.weights()[EncodedUnit.BAGS * embeddings.size + Input.COUNT + i][last] = weights[rows + i];
        }
        input.bias()[last] = BIAS - margin;
        for (Layers.Recurrent layer : layers.recurrent()) {
            Arrays.fill(layer.gates().weights()[last], 0);
            clearOutput(layer.mix(), last);
            connect(layer.mix(), last, last, 1);
        }
        connect(layers.alone(), last, 0, weight);
        connect(layers.output(), last, Output.SPAM.ordinal(), weight);
    }

    private static void clearOutput(Dense layer, int output) {
        layer.bias()[output] = 0;
        for (float[] row : layer.weights()) {
            row[output] = 0;
        }
    }

    /** Makes an input count for only one output. */
    private static void connect(Dense layer, int input, int output, float weight) {
        Arrays.fill(layer.weights()[input], 0);
        layer.weights()[input][output] = weight;
    }
}
