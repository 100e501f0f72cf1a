package org.parasift.cli.internal;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Link;
import org.parasift.classify.Model;
import org.parasift.train.corpus.InputException;
import org.parasift.train.eval.Evaluation;

/** Reads the values of {@code --drop-label}, and warns about a model that is unfit to remove them. */
public final class DropLabels {

    /** Completes the refusal of a model without the label spam. */
    public static final String ADVICE = "name the label to remove with --drop-label LABEL";

    private DropLabels() {}

    /**
     * Finds the given names among some labels, ignoring case unless a label matches exactly.
     *
     * @throws IllegalArgumentException if a name is unknown, or no label would be kept
     */
    public static List<String> resolve(List<String> given, List<String> labels) {
        List<String> found =
                given.stream().map(name -> resolve(name, labels)).distinct().toList();
        if (found.size() == labels.size()) {
            throw new IllegalArgumentException("--drop-label names every label (expected at least one to keep)");
        }
        return found;
    }

    private static String resolve(String name, List<String> labels) {
        if (labels.contains(name)) {
            return name;
        }
        return labels.stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--drop-label " + InputException.quote(name)
                        + " (expected one of " + String.join(", ", labels) + "; repeat the option for several)"));
    }

    /** Returns a warning if a model removes paragraphs, but was trained from scratch on single texts. */
    public static Optional<String> warning(Model model) {
        boolean isFromTable = model.link() != Link.EITHER
                && model.manifest().containsKey("data.rows")
                && !model.manifest().containsKey(Evaluation.SKETCHES);
        if (!isFromTable || model.dropLabels().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "warning: this model was trained from scratch and has never seen an article, so it may remove"
                        + " much of the story; check the result with --report. For a safer model, label the table on-topic"
                        + " and spam, and train without options");
    }
}
