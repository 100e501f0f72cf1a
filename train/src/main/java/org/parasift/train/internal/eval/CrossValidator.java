package org.parasift.train.internal.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;

/**
 * Runs the folds of a cross-validation: each is held out once while the others train. Results do not depend on the number of
 * threads.
 *
 * @param threads the number of folds fitted in parallel; each needs memory for a copy of its features
 */
public record CrossValidator(int threads) {
    /** Fits two folds at a time. */
    public static final CrossValidator DEFAULT = new CrossValidator(2);

    public CrossValidator {
        if (threads < 1) {
            throw new IllegalArgumentException(threads + " threads (expected at least 1)");
        }
    }

    /** The model fitted on the other folds, if there is one, and the predictions for the held-out rows. */
    public record Fold(Optional<Model> model, List<Prediction> predictions) {
        /** Scores a model on held-out rows. The predicted label is the most probable one. */
        public static Fold of(Model model, List<String> labels, List<Example> test) {
            return new Fold(Optional.of(model), Prediction.of(ParagraphClassifier.of(model), labels, test));
        }

        /** Scores a model on held-out rows. The predicted label is {@code spam} if cleaning drops the row. */
        public static Fold decided(Model model, List<String> labels, List<Example> test) {
            return new Fold(Optional.of(model), Predictions.decisions(ParagraphClassifier.of(model), labels, test));
        }

        /** Predicts the only label of training rows that are not {@linkplain #canTrain enough for a model}. */
        public static Fold constant(List<Example> train, List<String> labels, List<Example> test) {
            String only = train.isEmpty() ? labels.getFirst() : train.getFirst().label();
            return new Fold(Optional.empty(), Prediction.ofRule(labels, test, row -> only));
        }
    }

    /** Returns whether rows have the two labels that training requires. */
    public static boolean canTrain(List<Example> rows) {
        return rows.stream().anyMatch(row -> !row.label().equals(rows.getFirst().label()));
    }

    /** Calls {@code fold} with each fold index, from several threads, and returns the results in order. */
    public <T> List<T> map(int folds, IntFunction<T> fold) {
        List<T> results = new ArrayList<>();
        run(folds, fold, first -> {}, results::add);
        return results;
    }

    /** Like {@link #map}, but keeps only the predictions, so that each model can be garbage-collected early. */
    public List<Prediction> predictions(int folds, IntFunction<Fold> fold) {
        return map(folds, index -> fold.apply(index).predictions()).stream()
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Calls {@code fold} with each fold index, from several threads. On the calling thread, {@code begins} receives the
     * first index of each batch of parallel folds, and {@code done} the results in order. An interrupt ends the run before the next
     * batch, with a {@link java.util.concurrent.CancellationException}.
     */
    public <T> void run(int folds, IntFunction<T> fold, IntConsumer begins, Consumer<T> done) {
        for (int first = 0; first < folds; first += threads) {
            Interrupts.check();
            begins.accept(first);
            IntStream.range(first, Math.min(first + threads, folds))
                    .parallel()
                    .mapToObj(fold)
                    .toList()
                    .forEach(done);
        }
    }
}
