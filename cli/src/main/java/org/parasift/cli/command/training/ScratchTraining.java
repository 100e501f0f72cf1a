package org.parasift.cli.command.training;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.cli.output.TrainingText;
import org.parasift.train.Choice;
import org.parasift.train.TrainRun;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.fit.Fitter;
import org.parasift.train.report.LearningCurve;

/** Implements {@code train} from scratch, selecting among several candidates by cross-validation. */
record ScratchTraining(List<Choice.Candidate> candidates, TrainRun.Progress progress, boolean toFile) {
    FinishedRun run(Corpus corpus, TrainRun.Settings settings) throws IOException {
        // Only the steps are passed on: the folds of rejected candidates must not reach the report.
        Optional<Choice> choice = candidates.size() > 1
                ? Optional.of(
                        Choice.of(corpus, settings, candidates, (what, done, of) -> progress.step(what, done, of)))
                : Optional.empty();
        TrainRun.Settings best =
                choice.map(found -> settings.with(found.best())).orElse(settings);
        TrainRun.Result result = TrainRun.run(corpus, best, choice, progress);
        String summary = TrainingText.of(result, choice, TrainRun.onUnseenSites(corpus, best), settings.data(), toFile);
        return new FinishedRun(result, summary, learner(result, best), Optional.empty());
    }

    static LearningCurve.Learner learner(TrainRun.Result result, TrainRun.Settings settings) {
        return rows -> Fitter.fit(rows, result.model().recipe(), settings.trainer(), settings.seed());
    }
}
