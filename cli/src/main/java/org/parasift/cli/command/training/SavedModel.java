package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.cli.internal.LabelAgreementText;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.TrainingText;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.internal.report.Findings;
import org.parasift.train.internal.report.LearningCurve;
import org.parasift.train.internal.report.Report;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.tuning.LabelAgreement;

/**
 * Describes a model of {@code train} that gives each row one label, after it has been written.
 *
 * @param from the data
 * @param toFile false if the model goes to standard output
 */
record SavedModel(Outcome.SingleLabel outcome, TrainingOutput files, Path from, boolean toFile) {
    boolean isFineTuned() {
        return selection().filter(ModelSelection::fineTuned).isPresent();
    }

    private Optional<ModelSelection> selection() {
        return outcome instanceof Outcome.FineTuning compared ? Optional.of(compared.selection()) : Optional.empty();
    }

    /** Prints the results, which end with the line that says how to use the model. */
    void print(Console console, EncoderTraining encoder, List<String> reading, boolean reportOnStandardOutput)
            throws IOException {
        boolean resultOnStandardOutput = !toFile || reportOnStandardOutput;
        String next = toFile ? TrainingText.nextCommand(outcome, files.model(), reading) : "";
        switch (outcome) {
            case Outcome.FineTuning compared -> {
                // On a terminal, the details would scroll the result off the screen.
                boolean isBrief = Headline.isOnTerminal(console, resultOnStandardOutput);
                String summary = TrainingText.of(compared, files, from, toFile, isBrief);
                String ending = outcome.corpus().standalone() ? "" : ownLabels(compared);
                console.describe(
                        Headline.withMethod(summary, outcome.reason()) + ending + next, resultOnStandardOutput);
            }
            case Outcome.FromScratch compared -> {
                String summary = TrainingText.details(compared, files, from, toFile)
                        + encoder.summary(ModelImpl.of(outcome.model()).recipe());
                new Headline(Headline.scores(outcome.evaluation()), outcome.warnings(), next)
                        .print(console, Headline.withMethod(summary, outcome.reason()) + next, resultOnStandardOutput);
            }
        }
    }

    /** Says which labels the saved model follows, and how to improve it further. */
    private String ownLabels(Outcome.FineTuning start) {
        LabelAgreement before =
                new LabelAgreement(start.base().model(), outcome.corpus().counted());
        LabelAgreement after =
                new LabelAgreement(outcome.model(), outcome.corpus().counted());
        if (before.isComplete() && after.isComplete()) {
            return "next      " + start.base().name()
                    + " follows every label already; label articles that it gets wrong, with parasift label\n";
        }
        return LabelAgreementText.of(after, before, start.base().name())
                + "next      to do better on new articles, label more of them with parasift label\n";
    }

    /** Computes the learning curve, unless the base model was trained on all articles. */
    Optional<LearningCurve> learningCurve(Console console, boolean bySite, long seed, Findings findings) {
        if (outcome.evaluation().onTrainingData()) {
            return Optional.empty();
        }
        console.say("learning curve");
        Set<String> known = Set.copyOf(outcome.evaluation().leaked());
        Corpus unseen = outcome.corpus().without(known);
        Split split = known.isEmpty() ? outcome.split() : bySite ? Split.bySite(unseen, seed) : Split.of(unseen, seed);
        return Optional.of(findings.learningCurve(unseen, split, outcome.learner()::apply, seed));
    }

    /** Renders the HTML report. */
    String report(Findings findings, Optional<LearningCurve> curve, String command) {
        findings.add(Optional.empty(), outcome.predictions()); // calibrated, replacing those of the folds
        Optional<Split> split = outcome.evaluation().onTrainingData() ? Optional.empty() : Optional.of(outcome.split());
        return new Report(
                        outcome.corpus(),
                        split,
                        outcome.evaluation(),
                        outcome.predictions(),
                        outcome.model(),
                        findings,
                        curve,
                        outcome.warnings(),
                        command,
                        selection())
                .html();
    }
}
