package org.parasift.train.internal.report;

import java.util.Optional;
import java.util.Set;
import org.parasift.io.internal.problem.Problem;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.Outcome;

/**
 * Creates the HTML report of {@code train}.
 *
 * @param findings what was collected from the folds
 */
public record TrainingReport(Outcome.SingleLabel outcome, Findings findings) {
    /** Computes the learning curve, unless the base model was trained on all articles. */
    public Optional<LearningCurve> learningCurve(boolean bySite, long seed, Runnable onStart) {
        if (outcome.evaluation().onTrainingData()) {
            return Optional.empty();
        }
        onStart.run();
        Set<String> known = Set.copyOf(outcome.evaluation().leaked());
        Corpus unseen = outcome.corpus().without(known);
        Split split = known.isEmpty() ? outcome.split() : bySite ? Split.bySite(unseen, seed) : Split.of(unseen, seed);
        return Optional.of(findings.learningCurve(unseen, split, outcome.learner()::apply, seed));
    }

    public String html(Optional<LearningCurve> curve, String command) {
        findings.add(Optional.empty(), outcome.predictions()); // calibrated, replacing those of the folds
        Optional<Split> split = outcome.evaluation().onTrainingData() ? Optional.empty() : Optional.of(outcome.split());
        Optional<ModelSelection> selection =
                outcome instanceof Outcome.FineTuning compared ? Optional.of(compared.selection()) : Optional.empty();
        return new Report(
                        outcome.corpus(),
                        split,
                        outcome.evaluation(),
                        outcome.predictions(),
                        outcome.model(),
                        findings,
                        curve,
                        outcome.warnings().stream().map(Problem::toString).toList(),
                        command,
                        selection)
                .html(outcome);
    }
}
