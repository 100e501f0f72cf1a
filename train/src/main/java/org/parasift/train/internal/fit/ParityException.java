package org.parasift.train.internal.fit;

import java.util.List;
import java.util.Locale;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;

/**
 * Thrown if an exported model does not reproduce the trained model's probabilities. This indicates a bug, not bad data.
 */
public final class ParityException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message gives the row, the label and both probabilities. */
    public ParityException(String message) {
        super(message);
    }

    /** Throws if an exported probability of a row differs from the trained one by more than the tolerance. */
    static void check(
            Supplier<String> row,
            List<String> labels,
            IntToDoubleFunction exported,
            double[] trained,
            double tolerance) {
        for (int l = 0; l < trained.length; l++) {
            double found = exported.applyAsDouble(l);
            if (!(Math.abs(found - trained[l]) <= tolerance)) {
                throw new ParityException(String.format(
                        Locale.ROOT,
                        "%s: P(%s) = %.9f as exported, %.9f as trained",
                        row.get(),
                        labels.get(l),
                        found,
                        trained[l]));
            }
        }
    }
}
