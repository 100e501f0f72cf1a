package org.parasift.train.internal.tuning;

import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;

/** Refuses to learn with a news model that scores text with trees. Such models still clean, but nothing trains them. */
public final class OldTreeModels {
    private static final String REFUSAL =
            "an old tree model still cleans, but cannot be trained further, adapted or tuned"
                    + " (start from the built-in model with the same labelled data instead)";

    private OldTreeModels() {}

    /** Returns why nothing can be learned with a model, if it is an old tree model. */
    public static Optional<String> refusal(Model model) {
        return ModelImpl.of(model).engine().isObsolete() ? Optional.of(REFUSAL) : Optional.empty();
    }

    /** Throws an {@link IllegalArgumentException} for an old tree model. */
    public static void refuse(Model model) {
        refusal(model).ifPresent(message -> {
            throw new IllegalArgumentException(message);
        });
    }
}
