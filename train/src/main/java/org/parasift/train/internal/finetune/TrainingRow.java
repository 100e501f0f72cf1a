package org.parasift.train.internal.finetune;

import java.util.Arrays;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.parasift.train.corpus.Example;

/**
 * Holds a paragraph's inputs and its label.
 *
 * @param article the number of its article
 * @param recurs whether it is spam that another labelled article has too
 */
record TrainingRow(Example label, Input input, int article, boolean recurs) {
    /** The base model's uncalibrated score and a paragraph's keys: first sparse features with {@code values}, then flags. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Input(double score, long[] keys, float[] values) {
        LongStream sparseKeys() {
            return Arrays.stream(keys, 0, values.length);
        }

        /** Returns a copy with the selected sparse features, whose values stay the same, and with all flags. */
        Input only(LongPredicate selected) {
            long[] keptKeys = new long[keys.length];
            float[] keptValues = new float[values.length];
            int size = 0;
            for (int i = 0; i < values.length; i++) {
                if (selected.test(keys[i])) {
                    keptKeys[size] = keys[i];
                    keptValues[size++] = values[i];
                }
            }
            int flags = keys.length - values.length;
            System.arraycopy(keys, values.length, keptKeys, size, flags);
            return new Input(score, Arrays.copyOf(keptKeys, size + flags), Arrays.copyOf(keptValues, size));
        }
    }

    boolean spam() {
        return isSpam(label);
    }

    static boolean isSpam(Example label) {
        return label.label().equals("spam");
    }

    TrainingRow with(Input other) {
        return new TrainingRow(label, other, article, recurs);
    }
}
