package org.parasift.train.fit;

import java.util.List;
import java.util.Map;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Example;

/**
 * Recovers the names of a model's highest-weighted features.
 *
 * @deprecated Use {@link StrongestFeatures}.
 */
@Deprecated(since = "0.4.0")
public final class FeatureSurvey {
    private FeatureSurvey() {}

    /** Calls {@link StrongestFeatures#names(Model, List)}. */
    public static Map<Long, String> strongest(Model model, List<Example> examples) {
        return StrongestFeatures.names(model, examples);
    }
}
