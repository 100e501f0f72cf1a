package org.parasift.classify.internal.language;

import java.io.IOException;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.multilabel.SparseWeights;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.FeatureVector;
import org.parasift.features.Page;

/** Linear classifiers over the n-grams of a short text. Immutable and thread-safe. */
public final class SampleScorer {
    private final FeatureExtractor extractor;
    private final SparseWeights weights;

    /** Creates a scorer for weights that were trained on a recipe without learned tables. */
    public SampleScorer(FeatureRecipe recipe, SparseWeights weights) {
        this.extractor = recipe.compile();
        this.weights = weights;
    }

    int outputs() {
        return weights.labels();
    }

    /** Writes the scores of the text that is open in a page. */
    void score(Page page, FeatureVector scratch, double[] into) {
        extractor.bags(page, 0, scratch);
        weights.score(scratch, into);
    }

    /** Returns the index of the highest score other than the excluded one. */
    static int highest(double[] scores, int excluded) {
        int best = excluded == 0 ? 1 : 0;
        for (int i = best + 1; i < scores.length; i++) {
            if (i != excluded && scores[i] > scores[best]) {
                best = i;
            }
        }
        return best;
    }

    void write(ModelWriter to) throws IOException {
        to.writeText(extractor.recipe().toString());
        weights.write(to);
    }

    static SampleScorer read(ModelReader from) {
        return new SampleScorer(FeatureRecipe.parse(from.readText("recipe")), SparseWeights.read(from));
    }
}
