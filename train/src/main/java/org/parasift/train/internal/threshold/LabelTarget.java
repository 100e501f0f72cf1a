package org.parasift.train.internal.threshold;

import java.util.Locale;
import org.parasift.train.eval.ConfusionCounts;

/** What the threshold of a label is to achieve. */
public sealed interface LabelTarget {
    /** A lower limit on a metric, strictly between 0 and 1. */
    record AtLeast(Metric metric, double share) implements LabelTarget {
        public AtLeast {
            if (!(share > 0 && share < 1)) {
                throw new IllegalArgumentException(metric + " " + share + " (expected between 0 and 1)");
            }
        }
    }

    /** The lowest cost, with {@code fp} for a row that gets the label wrongly, and {@code fn} for one that misses it. */
    record LeastCost(double fp, double fn) implements LabelTarget {}

    /** A metric of one label. */
    enum Metric {
        PRECISION,
        RECALL;

        public double of(ConfusionCounts counts) {
            return this == PRECISION ? counts.precision() : counts.recall();
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
