package org.parasift.train;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.problem.Problem;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.HeldOutPredictions;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.tuning.TopicSetting;
import org.parasift.train.internal.wording.JavaWording;
import org.tribuo.classification.Label;

/**
 * Holds the model of a {@link Training}, with its cross-validated scores. Immutable. Print it for a summary.
 *
 * <p>Most runs give a {@link #classifier}. Multi-label data gives a {@link #multiLabelClassifier}, and a Tribuo trainer
 * whose model cannot be converted gives a {@link #tribuoModel}. Asking for another kind, or for its scores, throws an
 * {@link IllegalStateException} that names the right method.
 *
 * <p>If articles have corrected the topic filter, the model's manifest has its cross-validated errors. The keys start with
 * {@code topic.correction.}: {@code lostBefore} and {@code lostAfter} count among the {@code relevant} articles, and {@code
 * keptBefore} and {@code keptAfter} among the {@code others}. A run that only corrects the filter has no other scores.
 */
public final class TrainingResult {
    private final Outcome outcome;
    private final JavaWording wording;
    private final List<String> warnings;

    TrainingResult(Outcome outcome, List<Problem> notesOnData, JavaWording wording) {
        this.outcome = outcome;
        this.wording = wording;
        this.warnings = Stream.concat(notesOnData.stream(), outcome.warnings().stream())
                .map(problem -> problem.in(wording))
                .toList();
    }

    /** {@return a classifier for the model} */
    public ParagraphClassifier classifier() {
        return ParagraphClassifier.of(model());
    }

    /** {@return the model, fitted on all rows} */
    public Model model() {
        return outcome instanceof Outcome.CorrectedFilter corrected
                ? corrected.model()
                : as(Outcome.SingleLabel.class).model();
    }

    /**
     * Returns the scores of the predicted labels on held-out rows. After fine-tuning on articles, a paragraph counts as
     * predicted spam only if cleaning removes it.
     *
     * @return the cross-validated scores
     */
    public Scores scores() {
        return evaluation().scores();
    }

    /** {@return the scores, together with those of baselines and of what cleaning removes} */
    public Evaluation evaluation() {
        return outcome instanceof Outcome.Tribuo tribuo
                ? tribuo.evaluation()
                : as(Outcome.SingleLabel.class).evaluation();
    }

    /**
     * Lists every row with its cross-validated prediction, the most confident errors first, as {@code train --predictions} does.
     *
     * @return the predictions, for any kind of model
     * @throws IllegalStateException if only the topic filter was corrected, or if every article had trained the starting model
     */
    public HeldOutPredictions predictions() {
        return outcome.heldOutPredictions()
                .orElseThrow(() -> new IllegalStateException("no row has a held-out prediction"));
    }

    /** {@return the model of multi-label data} */
    public MultiLabelClassifier multiLabelClassifier() {
        return as(Outcome.MultiLabel.class).classifier();
    }

    /** {@return the scores of multi-label data on held-out rows} */
    public MultiLabelScores multiLabelScores() {
        return as(Outcome.MultiLabel.class).scores();
    }

    /** {@return the model that stays in Tribuo's format; {@code CorpusDataSource.examples} creates its input} */
    public org.tribuo.Model<Label> tribuoModel() {
        return as(Outcome.Tribuo.class).model().model();
    }

    /** {@return the method of training and why it was selected, as in {@code from scratch, because ...}} */
    public String reason() {
        return outcome.reason().text(wording);
    }

    /** {@return the rows that were skipped or changed in reading, followed by caveats about the model and its scores} */
    public List<String> warnings() {
        return warnings;
    }

    /**
     * Writes the model, and next to it {@code NAME.manifest.json} and {@code NAME.metrics.json}. Their file
     * permissions are at least as strict as those of the training data.
     *
     * @param file {@code NAME.psm}, or {@code NAME.tribuo} for a {@link #tribuoModel}
     * @throws IllegalArgumentException if the suffix is that of the other format
     * @throws IOException also if a file with one of the other two names exists, and training did not write it
     */
    public void save(Path file) throws IOException {
        String suffix = outcome instanceof Outcome.Tribuo ? ".tribuo" : ".psm";
        if (!file.toString().endsWith(suffix) && file.toString().matches("(?s).*\\.(psm|tribuo)")) {
            throw new IllegalArgumentException(file + " (expected the suffix " + suffix + " for this model)");
        }
        outcome.save(file, TrainingOutput.readersOf(outcome.corpus()));
    }

    /** {@return several lines with the method, the scores as a table by label, the effect on the topic filter, and the warnings} */
    @Override
    public String toString() {
        List<String> lines = new ArrayList<>(List.of("Method: " + reason()));
        switch (outcome) {
            case Outcome.FromScratch _, Outcome.Tribuo _ -> lines.add(scoresText());
            case Outcome.FineTuning tuning -> {
                lines.add("Chosen: " + tuning.selection().chosen() + ", because "
                        + tuning.selection().reason());
                lines.add(scoresText());
                topicText().ifPresent(lines::add);
            }
            case Outcome.CorrectedFilter _ -> topicText().ifPresent(lines::add);
            case Outcome.MultiLabel multiLabel ->
                lines.add("Cross-validated scores:\n"
                        + multiLabel.scores().toString().stripTrailing());
        }
        warnings.forEach(warning -> lines.add("Warning: " + warning));
        return String.join("\n", lines);
    }

    private String scoresText() {
        String heading = evaluation().onTrainingData() ? "Scores on training data:" : "Cross-validated scores:";
        return heading + "\n" + scores().toString().stripTrailing();
    }

    private Optional<String> topicText() {
        List<String> topic = TopicSetting.describe(model());
        return topic.isEmpty() ? Optional.empty() : Optional.of("Topic: " + String.join("\n  ", topic));
    }

    private <T extends Outcome> T as(Class<T> kind) {
        if (kind.isInstance(outcome)) {
            return kind.cast(outcome);
        }
        String actual = switch (outcome) {
            case Outcome.SingleLabel _ ->
                "this is a Parasift model with one label per text (use classifier and scores)";
            case Outcome.CorrectedFilter _ ->
                "only the topic filter was corrected (use classifier, and the entries topic.correction.* of the model's manifest)";
            case Outcome.MultiLabel _ -> "this is a multi-label model (use multiLabelClassifier and multiLabelScores)";
            case Outcome.Tribuo _ -> "this model is in Tribuo's format (use tribuoModel and scores)";
        };
        throw new IllegalStateException(actual);
    }
}
