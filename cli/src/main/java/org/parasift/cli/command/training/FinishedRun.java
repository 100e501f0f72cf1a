package org.parasift.cli.command.training;

import java.io.IOException;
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
 * @param brief what a terminal gets instead, if the summary would scroll the result off the screen
 * @param learner repeats the fit on fewer rows, for the learning curve
 */
record FinishedRun(
        TrainRun.Result result,
        String summary,
        Optional<String> brief,
        LearningCurve.Learner learner,
        Optional<ModelSelection> selection) {
    /** Prints the results, which end with the line that says how to use the model. */
    void print(Console console, String next, boolean resultOnStandardOutput) throws IOException {
        if (brief.isPresent()) {
            boolean isBrief = Headline.isOnTerminal(console, resultOnStandardOutput);
            console.describe((isBrief ? brief.get() : summary) + next, resultOnStandardOutput);
        } else {
            new Headline(Headline.scores(result.evaluation().scores()), result.warnings(), next)
                    .print(console, summary + next, resultOnStandardOutput);
        }
    }

    /** Computes the learning curve, unless the base model was trained on all articles. */
    Optional<LearningCurve> learningCurve(Console console, TrainRun.Settings settings, Findings findings) {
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
        return Optional.of(findings.learningCurve(unseen, split, learner, seed));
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
