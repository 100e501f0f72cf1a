package org.parasift.train.internal.fit;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.StreamSupport;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.internal.tribuo.NamedFeatures;
import org.parasift.train.internal.tribuo.Provenances;
import org.parasift.train.internal.tribuo.RowDataSource;
import org.tribuo.Dataset;
import org.tribuo.Model;
import org.tribuo.MutableDataset;
import org.tribuo.VariableInfo;
import org.tribuo.classification.Label;
import org.tribuo.dataset.MinimumCardinalityDataset;

/** A Tribuo model of any kind, trained on rows of a corpus. It sees only the features that a model {@linkplain CommonFeatures may store}. */
public final class TribuoFit {
    /** The time and memory of Tribuo's CART trainer grow with rows times features, even on sparse data. */
    public static final int MAX_CART_FEATURES = 1000;

    private static final String CART = "org.tribuo.classification.dtree.CART";

    private static final String WORD = "word:";

    /** Among so many of a label's features, of both signs and all families, a few are single words. */
    private static final int TOP_FEATURES = 200;

    private final Corpus corpus;
    private final Recipe recipe;
    private final boolean pruned;
    private final Model<Label> model;

    /** Trains a model. */
    public TribuoFit(TrainerConfig config, Corpus corpus, List<Example> rows, Recipe recipe) {
        this.corpus = corpus;
        this.recipe = recipe;
        Dataset<Label> dataset =
                dataset(rows.stream().filter(Example::isCounted).toList());
        this.pruned = Provenances.uses(config.prototype(), CART)
                && dataset.getFeatureMap().size() > MAX_CART_FEATURES;
        this.model = config.train(pruned ? mostFrequent(dataset) : dataset);
    }

    private Dataset<Label> dataset(List<Example> rows) {
        Extractor extractor = NamedFeatures.compile(recipe);
        List<String> labels = rows.stream().map(Example::label).distinct().toList();
        LongPredicate isCommon = CommonFeatures.in(rows, MatrixExtractor.extract(rows, labels, extractor)::keysOf);
        Set<Long> dense = extractor.denseKeys();
        return new MutableDataset<>(
                new RowDataSource(corpus, rows, recipe, key -> isCommon.test(key) || dense.contains(key)));
    }

    private static Dataset<Label> mostFrequent(Dataset<Label> dataset) {
        int[] counts = StreamSupport.stream(dataset.getFeatureMap().spliterator(), false)
                .mapToInt(VariableInfo::getCount)
                .sorted()
                .toArray();
        int minimum = counts[counts.length - 1 - MAX_CART_FEATURES] + 1;
        return new MinimumCardinalityDataset<>(dataset, Math.min(minimum, dataset.size()));
    }

    public Model<Label> model() {
        return model;
    }

    /** Returns the highest-weighted words of each label. Most models other than linear ones have none. */
    public Map<String, List<String>> strongestWords() {
        Map<String, List<String>> words = new TreeMap<>();
        model.getTopFeatures(TOP_FEATURES)
                .forEach((label, features) -> words.put(
                        label,
                        features.stream()
                                .filter(feature ->
                                        feature.getB() > 0 && feature.getA().matches(WORD + "\\S+"))
                                .map(feature -> feature.getA().substring(WORD.length()))
                                .toList()));
        return words;
    }

    /** Returns whether rare features were removed before training. */
    public boolean isPruned() {
        return pruned;
    }

    /** Classifies labelled rows. A label that was absent from the training rows gets probability 0. */
    public List<Prediction> predict(List<String> labels, List<Example> rows) {
        List<Prediction> predictions = new ArrayList<>();
        List<org.tribuo.Example<Label>> examples = new ArrayList<>();
        new RowDataSource(corpus, rows, recipe).forEach(examples::add);
        for (var predicted : model.predict(examples)) {
            Map<String, Label> scores = predicted.getOutputScores();
            String best = predicted.getOutput().getLabel();
            double absent = model.generatesProbabilities() ? 0 : Double.NEGATIVE_INFINITY;
            double[] values = labels.stream()
                    .map(scores::get)
                    .mapToDouble(label -> label == null ? absent : label.getScore())
                    .toArray();
            if (scores.isEmpty() || Arrays.stream(values).anyMatch(Double::isNaN)) {
                Arrays.setAll(values, l -> labels.get(l).equals(best) ? 1 : 0);
            } else if (!model.generatesProbabilities()) {
                Link.SOFTMAX.apply(values);
            }
            predictions.add(new Prediction(
                    rows.get(predictions.size()),
                    best,
                    Arrays.stream(values).boxed().toList()));
        }
        return predictions;
    }

    /** Returns whether the model's scores are probabilities, not margins or votes. */
    public boolean hasProbabilities() {
        return model.generatesProbabilities();
    }

    /** Returns manifest entries that describe the training. */
    public Map<String, String> provenance() {
        return Provenances.of(model);
    }

    /** Writes the model in Tribuo's protobuf format. */
    public void write(OutputStream out) throws IOException {
        model.serializeToStream(out);
    }
}
