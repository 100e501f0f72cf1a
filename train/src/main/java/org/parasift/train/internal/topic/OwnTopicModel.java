package org.parasift.train.internal.topic;

import java.util.List;
import org.parasift.classify.Model;
import org.parasift.io.internal.problem.Problem;

/**
 * A model with a user's own topic, and its cross-validation.
 *
 * @param model the complete model
 * @param onTopic the number of on-topic articles
 * @param offTopic the number of off-topic articles
 * @param support the number of distinct on-topic articles that the filter checks
 * @param selected the threshold of the model
 * @param points that threshold and a few others, in rising order
 * @param warnings caveats about the data and the scores
 */
public record OwnTopicModel(
        Model model,
        int onTopic,
        int offTopic,
        int support,
        OperatingPoint selected,
        List<OperatingPoint> points,
        List<Problem> warnings) {
    public OwnTopicModel {
        points = List.copyOf(points);
        warnings = List.copyOf(warnings);
    }
}
