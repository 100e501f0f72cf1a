package org.parasift.classify;

import java.util.Arrays;
import java.util.List;
import org.parasift.text.Paragraph;

/** Holds the prediction for one paragraph of a text or page while the stages refine it. Reusable; owned by one thread. */
final class ParagraphResult {
    final List<String> labels;
    final double[] probabilities;

    /** The index of the most probable label. */
    int label;

    Basis basis = Basis.PARAGRAPH;
    Decision decision = Decision.KEEP;

    /** The probability of the label to drop, or NaN if the model has no such label. */
    double dropProbability;

    /** The same without the article's topic. */
    double ownDropProbability;

    /** The markup model's probability that the paragraph is story text, or NaN outside web pages. */
    double markupStoryProbability = Double.NaN;

    /** Whether the probabilities come from the markup model. */
    boolean fromMarkup;

    /** Whether the scores depend on more than a linear model's bias. */
    boolean knowsFeatures = true;

    /** Whether the paragraph is the only line of its text. */
    boolean singleLine;

    /** Whether the topic filter marks the article for review. */
    boolean uncertainTopic;

    ParagraphResult(List<String> labels) {
        this.labels = labels;
        this.probabilities = new double[labels.size()];
    }

    /** Takes over a label and the probabilities of all labels. */
    void set(int newLabel, double[] newProbabilities) {
        label = newLabel;
        System.arraycopy(newProbabilities, 0, probabilities, 0, probabilities.length);
    }

    /** Sets the label and probabilities of a news model from its probability of spam. */
    void setSpam(double spam) {
        label = spam > 0.5 ? 1 : 0;
        probabilities[0] = 1 - spam;
        probabilities[1] = spam;
    }

    /** Records that a news model cannot classify the paragraph's language. */
    void setUnknownLanguage() {
        label = 0;
        basis = Basis.UNKNOWN_LANGUAGE;
        Arrays.fill(probabilities, 0.5);
    }

    /** Returns whether a news model considers the paragraph more likely spam than not. */
    boolean isSpam() {
        return label == 1;
    }

    Verdict toVerdict(Paragraph paragraph) {
        return new Verdict(
                paragraph,
                labels.get(label),
                probabilities[label],
                decision,
                new Probabilities(labels, probabilities),
                basis);
    }
}
