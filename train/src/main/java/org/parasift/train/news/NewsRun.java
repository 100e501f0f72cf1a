package org.parasift.train.news;

import java.util.List;
import java.util.function.Consumer;
import org.parasift.classify.Model;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;

/**
 * Trains, calibrates and cross-validates a news model.
 *
 * @deprecated Use {@link NewsPreset}.
 */
@Deprecated(since = "0.4.0")
public final class NewsRun {
    private NewsRun() {}

    /** A trained model with its cross-validation results, as in {@link BuiltInTraining.Result}. */
    public record Result(Model model, List<Prediction> heldOut, Scores scores) {
        public Result {
            heldOut = List.copyOf(heldOut);
        }
    }

    /** Trains a model, fitting up to {@code threads} folds in parallel. */
    public static Result run(NewsData data, NewsSettings settings, long seed, int threads, Consumer<String> progress) {
        BuiltInTraining.Result result = BuiltInTraining.run(data, settings, seed, threads, progress);
        return new Result(result.model(), result.heldOut(), result.scores());
    }
}
