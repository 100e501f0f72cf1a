package org.parasift.train.internal.finetune;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.parasift.classify.DecisionPolicy;

/** Selects the drop threshold at which a fine-tuned model keeps as much of the labelled story as its base model. */
final class StoryThreshold {
    /** Two folds together take about as long as the final fit. */
    private static final int FOLDS = 2;

    /** A higher threshold would also keep the boilerplate that the model is sure of. */
    private static final double HIGHEST = 0.98;

    private static final double DECIMALS = 10_000;

    private StoryThreshold() {}

    /** Returns the threshold, which is at least {@code lowest}, from scores of articles that each fit has not seen. */
    static double select(List<TrainingRow> rows, CorrectionFit fit, DecisionPolicy base, double lowest) {
        List<Double> story = new ArrayList<>();
        int permitted = 0;
        for (int fold = 0; fold < FOLDS; fold++) {
            int heldOut = fold;
            ToDoubleFunction<TrainingRow.Input> tuned = fit.of(rows.stream()
                            .filter(row -> row.article() % FOLDS != heldOut)
                            .toList())
                    .scorer();
            for (TrainingRow row : rows) {
                if (!row.spam() && row.article() % FOLDS == fold) {
                    story.add(fit.probability(tuned.applyAsDouble(row.input())));
                    permitted += fit.probability(row.input().score()) >= base.drop() ? 1 : 0;
                }
            }
        }
        if (story.isEmpty()) {
            return base.drop();
        }
        story.sort(Comparator.reverseOrder());
        double highestKept = permitted < story.size() ? story.get(permitted) : 0;
        // Reports print thresholds in full. Rounding up keeps more text.
        return Math.max(lowest, Math.min(HIGHEST, (Math.floor(highestKept * DECIMALS) + 1) / DECIMALS));
    }
}
