package org.parasift.builder.development;

import java.util.ArrayList;
import java.util.List;
import org.parasift.builder.data.NewsData;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.eval.PairedComparison;

/** The decisions of both models for the same rows, as the labels {@code on-topic} (kept) and {@code spam} (dropped). */
record PairedPredictions(List<Prediction> a, List<Prediction> b, SamplingUnits sites) {
    PairedComparison compare(long seed) {
        return PairedComparison.of(NewsData.LABELS, a, b, sites, seed);
    }

    /** Scores each row that has a label with 1 if the prediction is correct, so that the mean is the label's recall. */
    List<Observation<Double>> hits(String label) {
        List<Observation<Double>> hits = new ArrayList<>();
        for (int row = 0; row < a.size(); row++) {
            if (a.get(row).example().label().equals(label)) {
                hits.add(new Observation<>(sites.of(a.get(row).example()), hit(a.get(row)), hit(b.get(row))));
            }
        }
        return hits;
    }

    private static double hit(Prediction prediction) {
        return prediction.isWrong() ? 0 : 1;
    }
}
