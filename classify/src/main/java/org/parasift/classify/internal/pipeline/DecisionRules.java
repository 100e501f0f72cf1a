package org.parasift.classify.internal.pipeline;

import java.util.List;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.parts.template.TemplateIndex;
import org.parasift.classify.internal.parts.template.TemplatePass;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.Pass;

/**
 * What turns the probabilities of any kind of model into decisions. Immutable and thread-safe.
 *
 * @param policy the thresholds
 * @param topicPolicy the thresholds by which the topic filter selects an article's story and removes an off-topic one
 * @param labelThresholds select the label
 * @param furtherDropLabels the indices of the labels that are removed along with that of the policy
 * @param templates the site templates
 */
public record DecisionRules(
        DecisionPolicy policy,
        DecisionPolicy topicPolicy,
        LabelThresholds labelThresholds,
        List<Integer> furtherDropLabels,
        TemplateIndex templates) {
    /** Creates the pass that applies the site templates, if there are any. */
    public Pass templatePass(TextModelScorer scorer) {
        return templates.isEmpty() ? Pass.SKIP : new TemplatePass(templates, policy.dropLabel(), scorer);
    }
}
