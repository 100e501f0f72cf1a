package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.cli.internal.LabelAgreementText;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.TrainingText;
import org.parasift.train.TrainRun;
import org.parasift.train.TrainingResult;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.internal.report.Findings;
import org.parasift.train.internal.report.LearningCurve;
import org.parasift.train.internal.report.Report;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.run.Outcome;
import org.parasift.train.internal.run.RunDetails;
import org.parasift.train.internal.tuning.LabelAgreement;

/**
 * Describes a run of {@code train} whose model gives each row one label.
 *
 * @param result the outcome as it was saved
 * @param reason the method of training, and why it was selected
 * @param from the data
 * @param toFile false if the model goes to standard output
 */
record FinishedRun(RunDetails details, TrainRun.Result result, String reason, Path from, boolean toFile) {
    /** Describes a run whose outcome has been written to some files. */
    static FinishedRun of(TrainingResult run, TrainingOutput files, Path from, boolean toFile) {
        Outcome.SingleLabel outcome = (Outcome.SingleLabel) run.details().outcome();
        TrainRun.Result result = new TrainRun.Result(
                outcome.corpus(),
                outcome.split(),
                outcome.evaluation(),
                outcome.predictions(),
                outcome.model(),
                outcome.warnings(),
                files.model(),
                files.manifest(),
                files.metrics());
        return new FinishedRun(run.details(), result, run.reason(), from, toFile);
    }

    boolean isFineTuned() {
        return selection().filter(ModelSelection::fineTuned).isPresent();
    }

    private Optional<ModelSelection> selection() {
        return details instanceof RunDetails.FineTuning compared ? Optional.of(compared.selection()) : Optional.empty();
    }

    /** Prints the results, which end with the line that says how to use the model. */
    void print(Console console, EncoderTraining encoder, List<String> reading, boolean reportOnStandardOutput)
            throws IOException {
        boolean resultOnStandardOutput = !toFile || reportOnStandardOutput;
        String next = toFile ? TrainingText.nextCommand(result, reading) : "";
        if (details instanceof RunDetails.FineTuning compared) {
            // On a terminal, the details would scroll the result off the screen.
            boolean isBrief = Headline.isOnTerminal(console, resultOnStandardOutput);
            String summary = TrainingText.of(result, compared, from, toFile, isBrief);
            String ending = result.corpus().plain() ? "" : ownLabels(compared);
            console.describe(Headline.withMethod(summary, reason) + ending + next, resultOnStandardOutput);
        } else if (details instanceof RunDetails.FromScratch compared) {
            String summary = TrainingText.details(result, compared.choice(), compared.unseenSites(), from, toFile)
                    + encoder.summary(result.model().recipe());
            new Headline(Headline.scores(result.evaluation()), result.warnings(), next)
                    .print(console, Headline.withMethod(summary, reason) + next, resultOnStandardOutput);
        }
    }

    /** Says which labels the saved model follows, and how to improve it further. */
    private String ownLabels(RunDetails.FineTuning start) {
        LabelAgreement before = new LabelAgreement(start.base(), result.corpus().counted());
        LabelAgreement after =
                new LabelAgreement(result.model(), result.corpus().counted());
        if (before.isComplete() && after.isComplete()) {
            return "next      " + start.baseName()
                    + " follows every label already; label articles that it gets wrong, with parasift label\n";
        }
        return LabelAgreementText.of(after, before, start.baseName())
                + "next      to do better on new articles, label more of them with parasift label\n";
    }

    /** Computes the learning curve, unless the base model was trained on all articles. */
    Optional<LearningCurve> learningCurve(Console console, boolean bySite, long seed, Findings findings) {
        if (result.evaluation().onTrainingData()) {
            return Optional.empty();
        }
        console.say("learning curve");
        Set<String> known = Set.copyOf(result.evaluation().leaked());
        Corpus unseen = result.corpus().without(known);
        Split split = known.isEmpty() ? result.split() : bySite ? Split.bySite(unseen, seed) : Split.of(unseen, seed);
        return Optional.of(findings.learningCurve(
                unseen, split, ((Outcome.SingleLabel) details.outcome()).learner()::apply, seed));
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
                        selection())
                .html();
    }
}
