package org.parasift.classify.internal.model;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.classify.WordEffect;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.WeightChanges;
import org.parasift.classify.internal.parts.words.ContrastWeights;
import org.parasift.classify.internal.parts.words.StrongestTerms;
import org.parasift.classify.internal.parts.words.StrongestTerms.Term;
import org.parasift.classify.internal.parts.words.WeightRanking;

/** Reads, ranks and changes the weights per feature: those of a linear model, or of the fine-tuning stage. Immutable. */
public final class FeatureWeights {
    private final ModelImpl model;
    private final Engine engine;
    private final ModelMetadata metadata;

    private FeatureWeights(ModelImpl model) {
        this.model = model;
        this.engine = model.engine();
        this.metadata = model.metadata();
    }

    public static FeatureWeights of(Model model) {
        return new FeatureWeights(ModelImpl.of(model));
    }

    /** Returns the number of weighted features, which is 0 if the model has no such weights. */
    public int size() {
        return engine.featureWeights().map(LinearWeights::rows).orElse(0);
    }

    /** Returns the key of the feature in a row below {@link #size}. */
    public long key(int row) {
        return weightsWith(row).key(row);
    }

    /** Returns a feature's weight for a label. With two labels, the two weights differ only in sign. */
    public double weight(int row, int label) {
        LinearWeights weights = weightsWith(row);
        int index = Objects.checkIndex(
                metadata.labelNames().index(label), engine.common().labels().size());
        if (weights.outputs() == 1) {
            double weight = weights.weight(row, 0);
            return index == 0 ? -weight : weight;
        }
        return weights.weight(row, index);
    }

    private LinearWeights weightsWith(int row) {
        Objects.checkIndex(row, size());
        return engine.featureWeights().orElseThrow();
    }

    /** Keeps only the highest-weighted features, with 8-bit weights. A model without such weights stays as it is. */
    public ModelImpl compact(int mostFeatures) {
        if (engine.featureWeights().isEmpty()) {
            return model;
        }
        Engine small = engine.compact(mostFeatures);
        Map<Long, String> names = WeightChanges.only(small.featureWeights().orElseThrow(), metadata.names());
        return model.with(metadata.withNames(names)).rescoredBy(small);
    }

    /** Corrects the score, merging with any earlier correction. Empty unless the engine can be fine-tuned. */
    public Optional<ModelImpl> fineTuned(FineTuning tuning) {
        return engine.canBeFineTuned()
                ? Optional.of(model.rescoredBy(engine.with(engine.common().plus(tuning))))
                : Optional.empty();
    }

    public List<WordEffect> strongestWords(String label) {
        return StrongestTerms.words(strongestTerms(label));
    }

    /** Returns the {@link #strongestWords} among the other terms that speak for a label, such as those of its layout. */
    public List<Term> strongestTerms(String label) {
        int index = model.decisions().index(label);
        return metadata.strongest()
                .map(stored -> stored.byLabel().get(index))
                .or(() -> engine.featureWeights()
                        .map(weights -> new WeightRanking(
                                        engine.extractor(), new ContrastWeights(weights), metadata.names())
                                .of(index)))
                .orElse(List.of());
    }

    /** Stores a ranking whose labels are in the order of {@link Model#labels}. */
    public ModelImpl withStrongestTerms(StrongestTerms terms) {
        return model.with(
                metadata.withStrongest(new StrongestTerms(metadata.labelNames().reordered(terms.byLabel()))));
    }

    /** Stores the names of the highest-weighted features by key, as earlier releases did instead of a ranking. */
    public ModelImpl withNames(Map<Long, String> names) {
        return model.with(metadata.withNames(names));
    }
}
