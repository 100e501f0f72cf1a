package org.parasift.train.internal.eval;

import java.util.List;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.train.internal.metrics.Baselines;

/**
 * The names of the rows that a model should remove and keep, for the names of metrics such as {@code spam F1}.
 *
 * @param removed the label to remove, or several joined by {@code +}
 * @param kept the other label, or a word for several
 * @param isCleaner false for a classifier that merely has a label {@code spam}: it predicts rows, and does not drop them
 */
public record RemovalNames(String removed, String kept, boolean isCleaner) {
    /** Returns the names for a model that has labels to remove. */
    public static RemovalNames of(Model model) {
        List<String> dropped = model.dropLabels();
        List<String> others = model.labels().stream()
                .filter(label -> !dropped.contains(label))
                .toList();
        return new RemovalNames(
                dropped.contains(Baselines.SPAM) ? Baselines.SPAM : String.join("+", dropped),
                others.size() == 1 ? others.getFirst() : "other",
                ModelLabels.of(model).isCleaner());
    }

    /** Returns what the model does with a row that reaches the threshold. */
    public String dropped() {
        return isCleaner ? "dropped" : "predicted as " + removed;
    }

    /** Returns what the model does with any other row. */
    public String notDropped() {
        return isCleaner ? "kept" : "missed";
    }

    /** Returns the name of the threshold. */
    public String threshold() {
        return isCleaner ? "drop threshold" : "threshold";
    }
}
