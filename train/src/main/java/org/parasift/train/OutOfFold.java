package org.parasift.train;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.ExtractedRows;
import org.parasift.train.fit.TrainerSpec;

/**
 * Cross-validates a linear model: each fold is held out once while the others train.
 *
 * @param labels all labels, sorted; they order the probabilities
 * @param mostFeatures if above 0, models are compacted to this many features
 */
record OutOfFold(
        Split split, List<String> labels, ExtractedRows rows, TrainerSpec trainer, long seed, int mostFeatures) {
    /** The number of folds fitted in parallel. Each needs memory for a copy of its features. */
    private static final int AT_ONCE = 2;

    /** Holds the model fitted without a fold, which is empty if the other folds have only one label, and its predictions. */
    record HeldOut(Optional<Model> model, List<Prediction> predictions) {}

    /**
     * Returns the predictions for each fold.
     *
     * @param begins receives the index of a fold when work on it begins
     * @param told receives each fold's model and predictions, in order
     */
    List<List<Prediction>> heldOut(IntConsumer begins, BiConsumer<Optional<Model>, List<Prediction>> told) {
        List<List<Prediction>> folds = new ArrayList<>();
        for (int from = 0; from < split.folds(); from += AT_ONCE) {
            begins.accept(from);
            List<HeldOut> some = IntStream.range(from, Math.min(from + AT_ONCE, split.folds()))
                    .parallel()
                    .mapToObj(this::heldOut)
                    .toList();
            for (HeldOut one : some) {
                told.accept(one.model, one.predictions);
                folds.add(one.predictions);
            }
        }
        return folds;
    }

    /** Runs all folds, {@value #AT_ONCE} at a time. */
    static List<HeldOut> inPairs(int folds, IntFunction<HeldOut> fold) {
        List<HeldOut> all = new ArrayList<>();
        for (int from = 0; from < folds; from += AT_ONCE) {
            all.addAll(IntStream.range(from, Math.min(from + AT_ONCE, folds))
                    .parallel()
                    .mapToObj(fold)
                    .toList());
        }
        return all;
    }

    /** Returns whether the last fold runs without another one in parallel. */
    static boolean isAlone(int last) {
        return last % AT_ONCE == 0;
    }

    private HeldOut heldOut(int fold) {
        List<Example> train = split.train(fold);
        if (hasOneLabel(fold)) {
            // This fold holds all rows of a label, so the remaining label is predicted.
            String only = train.isEmpty() ? labels.get(0) : train.get(0).label();
            List<Double> certain =
                    labels.stream().map(label -> label.equals(only) ? 1.0 : 0.0).toList();
            return new HeldOut(
                    Optional.empty(),
                    split.test(fold).stream()
                            .map(row -> new Prediction(row, only, certain))
                            .toList());
        }
        // Compacted as the final model will be, so that calibration and scores hold for it.
        Model fitted = sized(rows.fit(train, trainer, seed));
        return new HeldOut(
                Optional.of(fitted), Evaluation.predictions(ParagraphClassifier.of(fitted), labels, split.test(fold)));
    }

    /** Returns whether the other folds have fewer than two labels. */
    boolean hasOneLabel(int fold) {
        return split.train(fold).stream().map(Example::label).distinct().count() < 2;
    }

    /** Compacts a model if that was requested. */
    Model sized(Model model) {
        return mostFeatures > 0 ? model.compact(mostFeatures) : model;
    }
}
