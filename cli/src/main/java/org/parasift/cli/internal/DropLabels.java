package org.parasift.cli.internal;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Link;
import org.parasift.classify.Model;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.internal.tuning.LabelOptions;

/** Reads the values of {@code --drop-label}, and warns about a model that is unfit to remove them. */
public final class DropLabels {

    /** Completes the refusal of a model without the label spam. */
    public static final String ADVICE = "name the label to remove with --drop-label LABEL";

    private DropLabels() {}

    /** Finds the values among some labels, or throws {@link IllegalArgumentException}; see {@link LabelOptions#resolve}. */
    public static List<String> resolve(List<String> given, List<String> labels) {
        return LabelOptions.resolve("--drop-label", given, labels);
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
                        + " much of the story; check the result with --report. For a safer model, train on two labels, with"
                        + " --drop-label and no option that implies --from-scratch");
    }
}
