package org.parasift.classify.internal.parts.language;

import java.io.IOException;
import java.util.function.Supplier;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.parts.multilabel.SparseWeights;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureBuffer;

/** Linear classifiers over the n-grams of a short text. Immutable and thread-safe. */
public final class SampleScorer {
    private final Recipe recipe;
    private final Extractor extractor;
    private final int outputs;
    private final Supplier<SparseWeights> weights;

    /** Creates a scorer for weights that were trained on a recipe without learned tables. */
    public SampleScorer(Recipe recipe, SparseWeights weights) {
        this(recipe, weights.labels(), () -> weights);
    }

    private SampleScorer(Recipe recipe, int outputs, Supplier<SparseWeights> weights) {
        this.recipe = recipe;
        this.extractor = recipe.compile();
        this.outputs = outputs;
        this.weights = weights;
    }

    int outputs() {
        return outputs;
    }

    Recipe recipe() {
        return recipe;
    }

    SparseWeights weights() {
        return weights.get();
    }

    /** Writes the scores of the text that is open in a page. */
    void score(AnalyzedPage page, FeatureBuffer scratch, double[] into) {
        extractor.bags(page, 0, scratch);
        weights.get().score(scratch, into);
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
        to.writeText(recipe.toString());
        weights.get().write(to);
    }

    static SampleScorer read(ModelReader from) {
        Recipe recipe = Recipe.parse(from.readText("recipe"));
        int outputs = SparseWeights.peekLabels(from);
        return new SampleScorer(recipe, outputs, from.defer(SparseWeights::skip, SparseWeights::read));
    }
}
