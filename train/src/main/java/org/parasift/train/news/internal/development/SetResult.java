package org.parasift.train.news.internal.development;

import java.util.List;

/**
 * The metrics of both models on one development set.
 *
 * @param file the set's path in the data folder
 * @param articles the number of articles or pages that were scored
 * @param sites the number of their sites; in text sets, sites that share a near-duplicate article count as one
 */
public record SetResult(
        String title, String file, int articles, int sites, TrainingOverlap overlap, List<Metric> metrics) {
    /** Lists the conclusions about a metric. */
    public enum Conclusion {
        B_BETTER,
        B_WORSE,
        UNDECIDED,
        /** A model was trained on the set, so a difference says nothing about new text. */
        TRAINING_SCORE
    }

    public SetResult {
        metrics = List.copyOf(metrics);
    }

    /** Returns what one of the metrics shows. */
    public Conclusion conclusion(Metric metric) {
        if (overlap.isTrainingScore()) {
            return Conclusion.TRAINING_SCORE;
        }
        if (!metric.significant()) {
            return Conclusion.UNDECIDED;
        }
        return metric.difference().value() > 0 ? Conclusion.B_BETTER : Conclusion.B_WORSE;
    }
}
