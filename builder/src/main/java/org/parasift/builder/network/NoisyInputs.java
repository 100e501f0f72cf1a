package org.parasift.builder.network;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.parasift.classify.internal.parts.network.ForwardPass;
import org.parasift.classify.internal.parts.network.Window;
import org.parasift.features.internal.network.EncodedUnit;
import org.parasift.features.internal.network.Input;
import org.parasift.train.internal.settings.Settings;

/** Fills the inputs of a sample with dropout, and later updates the embeddings that it has used. Owned by one thread. */
final class NoisyInputs {
    /** Shorter texts, and those without a story, keep their words, because nothing else tells a news brief from a notice. */
    private static final int MIN_BLIND_UNITS = 6;

    private final Embeddings embeddings;
    private final SplittableRandom random;
    private final double featureDropout;
    private final double unitDropout;
    private final double textDropout;

    // The embeddings in use. Bag b of unit u is number u * BAGS + b, and its rows end at that index of bagEnds.
    private final int[] bagEnds = new int[Window.MAX_UNITS * EncodedUnit.BAGS];
    private final float[] factors = new float[bagEnds.length];
    private int[] rows = new int[1024];
    private int size;

    NoisyInputs(Embeddings embeddings, Settings settings, SplittableRandom random) {
        this.embeddings = embeddings;
        this.random = random;
        this.featureDropout = settings.number("network.dropout.feature-probability");
        this.unitDropout = settings.number("network.dropout.unit-probability");
        this.textDropout = settings.number("network.dropout.text-probability");
    }

    /** Fills the inputs. Hiding the words of a whole text imitates a language without labels. */
    void fill(Sample sample, ForwardPass pass) {
        boolean isBlind = random.nextDouble() < textDropout
                && sample.units().size() >= MIN_BLIND_UNITS
                && sample.units().stream().anyMatch(unit -> unit.story() > 0);
        int first = EncodedUnit.BAGS * embeddings.size;
        size = 0;
        for (int u = 0; u < sample.units().size(); u++) {
            EncodedUnit unit = sample.units().get(u).inputs();
            float[] input = pass.input(u);
            boolean hidesWords = isBlind || random.nextDouble() < unitDropout;
            Arrays.fill(input, 0, first, 0);
            for (int bag = 0; bag < EncodedUnit.BAGS; bag++) {
                factors[u * EncodedUnit.BAGS + bag] = (float) (unit.bagWeight(bag) / (1 - featureDropout));
                if (bag == EncodedUnit.SHAPES || !hidesWords) {
                    addBag(unit, bag, factors[u * EncodedUnit.BAGS + bag], input);
                }
                bagEnds[u * EncodedUnit.BAGS + bag] = size;
            }
            System.arraycopy(unit.numbers(), 0, input, first, unit.numbers().length);
            if (isBlind) {
                input[first + Input.LAYOUT_OTHER_LANGUAGE.ordinal()] = 1;
            }
        }
    }

    private void addBag(EncodedUnit unit, int bag, float factor, float[] input) {
        if (size + unit.bagEnd(bag) > rows.length) {
            rows = Arrays.copyOf(rows, 2 * (size + unit.bagEnd(bag)));
        }
        int start = size;
        for (int feature = unit.bagStart(bag); feature < unit.bagEnd(bag); feature++) {
            rows[size] = unit.row(feature, embeddings.rows);
            size += random.nextDouble() < featureDropout ? 0 : 1;
        }
        for (int i = start; i < size; i++) {
            embeddings.add(rows[i], factor, input, bag * embeddings.size);
        }
    }

    /** Updates the embeddings of the last sample, given the derivatives by the inputs of its units. */
    void update(float[][] errors, int units, float rate) {
        int next = 0;
        for (int bag = 0; bag < units * EncodedUnit.BAGS; bag++) {
            float[] error = errors[bag / EncodedUnit.BAGS];
            int at = bag % EncodedUnit.BAGS * embeddings.size;
            float squares = 0;
            for (int i = at; i < at + embeddings.size; i++) {
                squares += error[i] * error[i];
            }
            // Most units are easy, and their updates would not change a weight noticeably.
            for (; next < bagEnds[bag] && squares > 1e-13f; next++) {
                embeddings.update(rows[next], factors[bag], error, at, squares / embeddings.size, rate);
            }
            next = bagEnds[bag];
        }
    }
}
