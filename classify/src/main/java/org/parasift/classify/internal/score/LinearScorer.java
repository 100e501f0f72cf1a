package org.parasift.classify.internal.score;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.math.weights.LinearReasons;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.TextTerms;
import org.parasift.features.internal.sparse.FeatureBuffer;

/** Scores paragraphs with a linear model over the features of a recipe. */
public record LinearScorer(LinearWeights weights) implements Scorer {
    @Override
    public int outputs() {
        return weights.outputs();
    }

    @Override
    public Worker worker(Extractor extractor, PreparedText text) {
        AnalyzedPage page = text.page();
        boolean hasVectors = extractor.hasVectors();
        return new Worker() {
            private final FeatureBuffer features = new FeatureBuffer();

            @Override
            public void reset(@Nullable Layout layout) {
                // Nothing is cached between paragraphs.
            }

            @Override
            public void score(int paragraph, double[] into) {
                extractor.extract(page, paragraph, features);
                weights.score(features, into);
            }

            @Override
            public boolean knowsFeatures() {
                return weights.knowsAny(features);
            }

            @Override
            public boolean reliesOnVectors(int paragraph) {
                if (!hasVectors) {
                    return false;
                }
                extractor.bags(page, paragraph, features);
                return features.size() > 0 && !weights.knowsAny(features);
            }

            @Override
            public List<Reason> reasons(int paragraph, int output) {
                double[] scores = new double[weights.outputs()];
                score(paragraph, scores);
                TextTerms terms = new TextTerms(extractor, page, paragraph, weights::has);
                return LinearReasons.of(
                        terms, weights.bias(output), key -> weights.weightOf(key, output), scores[output]);
            }
        };
    }
}
