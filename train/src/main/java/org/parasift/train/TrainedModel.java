package org.parasift.train;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.tuning.GuessingCheck;

/** A model and its cross-validation, before anything is written. */
record TrainedModel(
        Split split, Evaluation evaluation, List<Prediction> predictions, Model model, List<String> warnings) {
    /** With fewer rows, a warning says that the scores are unreliable. */
    private static final int ENOUGH_ROWS = 1000;

    /** Returns a copy with other warnings before its own. */
    TrainedModel warned(List<String> first) {
        List<String> all = Stream.concat(first.stream(), warnings.stream()).toList();
        return new TrainedModel(split, evaluation, predictions, model, all);
    }

    /** Returns a copy that warns first if its held-out predictions are no better than guesses. */
    TrainedModel checked() {
        return evaluation.onTrainingData()
                ? this
                : warned(GuessingCheck.warning(evaluation.scores()).stream().toList());
    }

    /** Returns the warnings that depend only on the data. */
    static List<String> dataWarnings(Corpus corpus) {
        List<String> warnings = new ArrayList<>();
        int counted = corpus.counted().size();
        if (counted < ENOUGH_ROWS) {
            warnings.add(counted + " " + (corpus.plain() ? "texts" : "paragraphs")
                    + " are too few to estimate performance on other data.");
        }
        if (corpus.replaced() > 0) {
            warnings.add(corpus.replaced() + " malformed UTF-8 sequences were replaced by U+FFFD.");
        }
        return warnings;
    }
}
