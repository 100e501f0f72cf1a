package org.parasift.train.internal.summary;

import java.util.Map;
import org.parasift.train.fit.SolverTrainer;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.finetune.FineTuner;

/** Names the code that fitted a model, and Tribuo's part in it. */
public final class TrainerName {
    private TrainerName() {}

    /** Describes the trainer that a model's manifest records. */
    public static String of(Map<String, String> manifest) {
        if (manifest.containsKey(FineTuner.TOPIC)) {
            String forArticles = "Tribuo's LibLinear logistic regression";
            return manifest.containsKey(TrainedOn.TEXTS)
                    ? "Parasift's own SVM for single texts; " + forArticles + " for articles"
                    : forArticles;
        }
        String implementation = manifest.getOrDefault("provenance.trainer", "");
        String name = manifest.getOrDefault("trainer", "unknown");
        if (implementation.equals(SolverTrainer.class.getName())) {
            return name + ": Parasift's own solver";
        }
        return name + (implementation.startsWith("org.tribuo.") ? ": Tribuo's trainer" : "");
    }
}
