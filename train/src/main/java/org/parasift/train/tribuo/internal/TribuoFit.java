package org.parasift.train.tribuo.internal;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.parasift.classify.Link;
import org.parasift.features.FeatureRecipe;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.Provenances;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.tribuo.CorpusDataSource;
import org.tribuo.Model;
import org.tribuo.MutableDataset;
import org.tribuo.classification.Label;

/** A Tribuo model of any kind, trained on rows of a corpus. */
public final class TribuoFit {
    private final Corpus corpus;
    private final FeatureRecipe recipe;
    private final Model<Label> model;

    /** Trains a model. */
    public TribuoFit(TrainerConfig config, Corpus corpus, List<Example> rows, FeatureRecipe recipe) {
        this.corpus = corpus;
        this.recipe = recipe;
        this.model = config.train(new MutableDataset<>(new CorpusDataSource(corpus, rows, recipe)));
    }

    /** Classifies labelled rows. A label that was absent from the training rows gets probability 0. */
    public List<Prediction> predict(List<String> labels, List<Example> rows) {
        List<Prediction> predictions = new ArrayList<>();
        for (var predicted : model.predict(new CorpusDataSource(corpus, rows, recipe))) {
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
