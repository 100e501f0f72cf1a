package org.parasift.cli.command.training;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.cli.output.TrainingText;
import org.parasift.features.VectorTable;
import org.parasift.train.Choice;
import org.parasift.train.TrainRun;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.fit.Fitter;
import org.parasift.train.report.LearningCurve;

/** Implements {@code train} from scratch, selecting among several candidates by cross-validation. */
record ScratchTraining(
        CandidateOptions options, Optional<VectorTable> vectors, TrainRun.Progress progress, boolean toFile) {
    FinishedRun run(Corpus corpus, TrainRun.Settings settings) throws IOException {
        List<Choice.Candidate> candidates = options.all(corpus, vectors);
        Optional<Choice> choice =
                candidates.size() > 1 ? Optional.of(choose(corpus, settings, candidates)) : Optional.empty();
        TrainRun.Settings best = settings.with(choice.map(Choice::best).orElse(candidates.get(0)));
        TrainRun.Result result = TrainRun.run(corpus, best, choice, progress);
        String summary = TrainingText.of(result, choice, TrainRun.onUnseenSites(corpus, best), settings.data(), toFile);
        return new FinishedRun(result, summary, learner(result, best), Optional.empty());
    }

    private Choice choose(Corpus corpus, TrainRun.Settings settings, List<Choice.Candidate> candidates) {
        // Only the steps are passed on: the folds of rejected candidates must not reach the report.
        TrainRun.Progress steps = (what, done, of) -> progress.step(what, done, of);
        return options.isDefault()
                ? Choice.preferringFirst(corpus, settings, candidates, steps)
                : Choice.of(corpus, settings, candidates, steps);
    }

    static LearningCurve.Learner learner(TrainRun.Result result, TrainRun.Settings settings) {
        return rows -> Fitter.fit(rows, result.model().recipe(), settings.trainer(), settings.seed());
    }
}
