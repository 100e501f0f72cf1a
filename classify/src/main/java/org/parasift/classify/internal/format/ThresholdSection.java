package org.parasift.classify.internal.format;

import java.io.IOException;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.internal.math.weights.FixedThresholds;

/** Reads and writes the optional section with the thresholds that the user has set. */
public final class ThresholdSection {
    public static final String TAG = "THRS";

    /** The first format version that has this section. */
    public static final int VERSION = 12;

    private ThresholdSection() {}

    /** Reads the thresholds of a model with this many labels. */
    public static FixedThresholds read(ModelContainer file, int labels) {
        return file.optional(TAG, from -> read(from, labels)).orElse(FixedThresholds.NONE);
    }

    private static FixedThresholds read(ModelReader from, int labels) {
        FixedThresholds thresholds = FixedThresholds.NONE;
        int previous = -1;
        for (int left = from.readCount(Integer.BYTES + Double.BYTES, "thresholds"); left > 0; left--) {
            int label = from.readInt("label of a threshold");
            if (label <= previous || label >= labels) {
                throw new ModelFormatException(
                        "a threshold for label " + label + " (expected ascending numbers below " + labels + ")");
            }
            thresholds = thresholds.with(label, from.readDouble("threshold"));
            previous = label;
        }
        return thresholds;
    }

    /** Writes the section, unless there are no thresholds. */
    public static void write(FixedThresholds thresholds, ModelWriter file) throws IOException {
        if (thresholds.isEmpty()) {
            return;
        }
        file.section(TAG, to -> {
            to.writeInt(thresholds.count());
            for (int label = 0, left = thresholds.count(); left > 0; label++) {
                if (thresholds.has(label)) {
                    to.writeInt(label);
                    to.writeDouble(thresholds.of(label));
                    left--;
                }
            }
        });
    }
}
