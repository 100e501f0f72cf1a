package org.parasift.classify;

import java.util.Arrays;
import java.util.List;

/**
 * A text with the probabilities that a model gave it when it was made. They are checked whenever the model is loaded: a
 * program that scores differently must not serve.
 *
 * @param text scored as {@link ParagraphClassifier#classifyText}
 * @param probabilities in the order of the model's labels
 */
record SelfCheck(String text, List<Double> probabilities) {
    private static final double TOLERANCE = 1e-6;

    SelfCheck {
        probabilities = List.copyOf(probabilities);
    }

    /** The probabilities that a model gives a text now. */
    static SelfCheck of(String text, ParagraphPredictor predictor) {
        return new SelfCheck(
                text, Arrays.stream(probabilities(text, predictor)).boxed().toList());
    }

    /**
     * Scores the text again.
     *
     * @throws ModelFormatException if a probability is another
     */
    void verify(ParagraphPredictor predictor, List<String> labels) {
        double[] now = probabilities(text, predictor);
        for (int label = 0; label < now.length; label++) {
            if (!(Math.abs(now[label] - probabilities.get(label)) <= TOLERANCE)) {
                throw new ModelFormatException("self-check failed on the golden text '" + text + "': probability "
                        + now[label] + " for " + labels.get(label) + " (expected " + probabilities.get(label) + ")");
            }
        }
    }

    private static double[] probabilities(String text, ParagraphPredictor predictor) {
        predictor.open(text);
        predictor.predict(0);
        return predictor.probabilities();
    }
}
