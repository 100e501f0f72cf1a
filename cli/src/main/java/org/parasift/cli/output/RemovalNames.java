package org.parasift.cli.output;

import java.util.List;
import org.parasift.classify.Model;
import org.parasift.train.internal.tuning.CleaningLabels;

/**
 * The names of the rows that a model should remove and keep, for the names of metrics such as {@code spam F1}.
 *
 * @param removed the label to remove, or several joined by {@code +}
 * @param kept the other label, or a word for several
 */
public record RemovalNames(String removed, String kept) {
    private static final String SPAM = "spam";

    /** Returns the names for a model that has labels to remove. */
    public static RemovalNames of(Model model) {
        List<String> dropped = model.dropLabels();
        if (dropped.contains(SPAM)) {
            return new RemovalNames(SPAM, CleaningLabels.of(model).story());
        }
        List<String> others = model.labels().stream()
                .filter(label -> !dropped.contains(label))
                .toList();
        return new RemovalNames(String.join("+", dropped), others.size() == 1 ? others.getFirst() : "other");
    }

    /** Puts these names into that of a metric, which the library gives for {@code spam} and {@code on-topic}. */
    String inMetric(String metric) {
        return metric.contains("spam precision")
                ? metric.replace("spam precision", removed + " precision")
                : metric.replace("on-topic recall", kept + " recall");
    }
}
