package org.parasift.cli.command.training;

import java.util.Optional;
import java.util.Set;
import org.parasift.cli.output.Console;
import org.parasift.train.ModelSelection;
import org.parasift.train.TrainRun;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.report.Findings;
import org.parasift.train.report.LearningCurve;
import org.parasift.train.report.Report;

/**
 * A finished run of {@code train}.
 *
 * @param summary the text to print before the next command
 * @param learner repeats the fit on fewer rows, for the learning curve
 */
record FinishedRun(
        TrainRun.Result result, String summary, LearningCurve.Learner learner, Optional<ModelSelection> selection) {
    Headline headline(String next) {
        String scores = selection.isPresent()
                ? Headline.scores(selection.get())
                : Headline.scores(result.evaluation().scores());
        return new Headline(scores, result.warnings(), next);
    }

    /** Computes the learning curve, unless the base model was trained on all articles. */
    Optional<LearningCurve> learningCurve(Console console, TrainRun.Settings settings) {
        if (result.evaluation().onTrainingData()) {
            return Optional.empty();
        }
        console.say("learning curve");
        long seed = settings.seed();
        Set<String> known = Set.copyOf(result.evaluation().leaked());
        Corpus unseen = result.corpus().without(known);
        Split split = known.isEmpty()
                ? result.split()
                : settings.bySite() ? Split.bySite(unseen, seed) : Split.of(unseen, seed);
        return Optional.of(LearningCurve.of(unseen, split, learner, seed));
    }

    /** Renders the HTML report. */
    String report(Findings findings, Optional<LearningCurve> curve, String command) {
        findings.add(Optional.empty(), result.predictions()); // calibrated, replacing those of the folds
        Optional<Split> split = result.evaluation().onTrainingData() ? Optional.empty() : Optional.of(result.split());
        return new Report(
                        result.corpus(),
                        split,
                        result.evaluation(),
                        result.predictions(),
                        result.model(),
                        findings,
                        curve,
                        result.warnings(),
                        command,
                        selection)
                .html();
    }
}
