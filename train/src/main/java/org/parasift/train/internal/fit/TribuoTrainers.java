package org.parasift.train.internal.fit;

import org.parasift.train.fit.TrainerConfig;
import org.tribuo.classification.liblinear.LibLinearClassificationTrainer;
import org.tribuo.classification.liblinear.LinearClassificationType;
import org.tribuo.classification.liblinear.LinearClassificationType.LinearType;

/** Configures the trainers of Tribuo that Parasift uses without a configuration file. */
public final class TribuoTrainers {
    private static final int MAX_ITERATIONS = 100;
    private static final double TOLERANCE = 1e-3;

    private TribuoTrainers() {}

    /** Describes LibLinear's logistic regression. The cost is the inverse regularization strength. */
    public static TrainerConfig logisticRegression(int cost) {
        return TrainerConfig.of(
                "cost=" + cost,
                () -> new LibLinearClassificationTrainer(
                        new LinearClassificationType(LinearType.L2R_LR), cost, MAX_ITERATIONS, TOLERANCE));
    }
}
