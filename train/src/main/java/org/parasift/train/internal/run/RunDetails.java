package org.parasift.train.internal.run;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.train.Choice;
import org.parasift.train.MultiLabelRun;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.result.ModelSelection;

/** The outcome of a run, and what its model was compared with. */
public sealed interface RunDetails {
    Outcome outcome();

    /** Says why the model should not be saved, if so. */
    default Optional<String> objection() {
        return Optional.empty();
    }

    /**
     * A run from scratch.
     *
     * @param choice the compared settings, if there were several
     * @param unseenSites the scores on additional folds by site
     * @param objection why the model should not be saved
     */
    record FromScratch(
            Outcome.SingleLabel outcome,
            Optional<Choice> choice,
            Optional<Scores> unseenSites,
            Optional<String> objection)
            implements RunDetails {}

    /**
     * A run that compared a fine-tuned model with its base and with a model from scratch.
     *
     * @param selection the candidates, scored by their labels for single texts, and by what they remove for articles
     * @param removals the same candidates, always scored by what they remove
     * @param leftOut the spam rows that the saved model has not learned for articles
     * @param objection why the model should not be saved; the outcome has it as a warning
     */
    record FineTuning(
            Outcome.SingleLabel outcome,
            Model base,
            String baseName,
            ModelSelection selection,
            ModelSelection removals,
            List<Example> leftOut,
            Optional<String> objection)
            implements RunDetails {
        public FineTuning {
            leftOut = List.copyOf(leftOut);
        }
    }

    /** A run on multi-label data, with all settings that it tried. */
    record MultiLabel(Outcome.MultiLabel outcome, List<MultiLabelRun.Tried> tried, MultiLabelRun.Tried chosen)
            implements RunDetails {
        public MultiLabel {
            tried = List.copyOf(tried);
        }
    }

    /** A run of a Tribuo trainer, which compares nothing. */
    record Tribuo(Outcome.Tribuo outcome) implements RunDetails {}
}
