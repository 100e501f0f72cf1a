package org.parasift.cli.internal;

import java.util.List;
import org.parasift.train.internal.tuning.LabelOptions;

/** Reads the values of {@code --drop-label}. */
public final class DropLabels {

    /** Completes the refusal of a model without the label spam. */
    public static final String ADVICE = "name the label to remove with --drop-label LABEL";

    private DropLabels() {}

    /** Finds the values among some labels, or throws {@link IllegalArgumentException}; see {@link LabelOptions#resolve}. */
    public static List<String> resolve(List<String> given, List<String> labels) {
        return LabelOptions.resolve("--drop-label", given, labels);
    }
}
