package org.parasift.train.internal.summary;

import java.util.Map;
import org.parasift.train.fit.SolverTrainer;
import org.parasift.train.internal.finetune.FineTuner;

/** Names the code that fitted a model, and Tribuo's part in it. */
public final class TrainerName {
    private TrainerName() {}

    /** Describes the trainer that a model's manifest records. */
    public static String of(Map<String, String> manifest) {
        if (manifest.containsKey(FineTuner.TOPIC)) {
            return "Tribuo's LibLinear logistic regression";
        }
        String implementation = manifest.getOrDefault("provenance.trainer", "");
        String name = manifest.getOrDefault("trainer", "unknown");
        if (implementation.equals(SolverTrainer.class.getName())) {
            return name + ": Parasift's own solver";
        }
        return name + (implementation.startsWith("org.tribuo.") ? ": Tribuo's trainer" : "");
    }
}
