package org.parasift.classify.internal.format;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.classify.ModelFormatException;

/** A text and its probabilities before rescoring, by label. A model that no longer reproduces them is refused. */
public record SelfCheck(String text, List<Double> probabilities) {
    private static final double TOLERANCE = 1e-6;

    public static SelfCheck of(String text, double[] probabilities) {
        return new SelfCheck(text, Arrays.stream(probabilities).boxed().toList());
    }

    public static List<SelfCheck> readAll(ModelReader from, int labels) {
        return from.readList(
                4 + 8L * labels,
                "golden texts",
                () -> of(from.readText("golden text"), from.readDoubles(labels, "golden probabilities")));
    }

    public void write(ModelWriter to) throws IOException {
        to.writeText(text);
        to.writeEach(probabilities.size(), label -> to.writeDouble(probabilities.get(label)));
    }

    /** Returns a check that the given probabilities pass: this one if possible, so that a stored model keeps its bytes. */
    public SelfCheck updated(double[] now) {
        return IntStream.range(0, now.length).allMatch(label -> matches(now, label)) ? this : of(text, now);
    }

    /** Throws {@link ModelFormatException} unless the given probabilities equal the stored ones. */
    public void verify(double[] now, List<String> labels) {
        for (int label = 0; label < now.length; label++) {
            if (!matches(now, label)) {
                throw new ModelFormatException("self-check failed on the golden text '" + text + "': probability "
                        + now[label] + " for " + labels.get(label) + " (expected " + probabilities.get(label) + ")");
            }
        }
    }

    private boolean matches(double[] now, int label) {
        return Math.abs(now[label] - probabilities.get(label)) <= TOLERANCE;
    }
}
