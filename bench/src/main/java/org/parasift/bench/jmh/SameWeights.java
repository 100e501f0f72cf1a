package org.parasift.bench.jmh;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.parasift.bench.text.LabelledText;
import org.parasift.classify.Model;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.KeyNames;
import org.tribuo.VariableInfo;
import org.tribuo.classification.Label;
import org.tribuo.classification.sgd.linear.LinearSGDModel;
import org.tribuo.math.la.DenseMatrix;

/**
 * Holds the same weights as a Tribuo model and a Parasift model. Tribuo trains them on Parasift's case-folded tokens.
 * Both models predict the same labels, and their probabilities differ only by rounding.
 */
record SameWeights(TribuoPipeline tribuo, LinearSGDModel trained, Model ours) {
    static SameWeights of(List<LabelledText> texts) {
        TribuoPipeline tribuo = new TribuoPipeline(new ParasiftTokenizer());
        LinearSGDModel trained = tribuo.train(texts);
        Recipe recipe = Recipe.texts();
        Map<String, Long> keys = keys(texts, recipe.compile());

        List<String> labels =
                texts.stream().map(LabelledText::label).distinct().sorted().toList();
        DenseMatrix fitted = trained.getWeightsCopy();
        int[] id = labels.stream()
                .mapToInt(label -> trained.getOutputIDInfo().getID(new Label(label)))
                .toArray();
        int features = trained.getFeatureIDMap().size();
        long[] key = new long[features];
        double[] weights = new double[features * labels.size()];
        for (VariableInfo feature : trained.getFeatureIDMap()) {
            int column = trained.getFeatureIDMap().getID(feature.getName());
            Long known = keys.get(feature.getName());
            if (known == null) {
                throw new IllegalStateException(
                        "Tribuo's feature " + feature.getName() + " has no Parasift equivalent");
            }
            key[column] = known;
            for (int l = 0; l < id.length; l++) {
                weights[column * id.length + l] = fitted.get(id[l], column);
            }
        }
        double[] bias =
                Arrays.stream(id).mapToDouble(row -> fitted.get(row, features)).toArray();
        return new SameWeights(
                tribuo, trained, ModelImpl.of(LinearEngine.of(recipe, labels, Link.SOFTMAX, bias, key, weights)));
    }

    /** Maps Tribuo's feature names to Parasift's keys, such as {@code 2-N=the/cat} to {@code word:the cat}. */
    private static Map<String, Long> keys(List<LabelledText> texts, Extractor extractor) {
        KeyNames names = new KeyNames();
        AnalyzedPage page = new AnalyzedPage();
        for (LabelledText text : texts) {
            page.open(text.text(), extractor.tokenizer());
            extractor.extract(page, 0, names);
        }
        Map<String, Long> keys = new HashMap<>();
        names.byKey().forEach((key, name) -> {
            String words = name.substring(name.indexOf(':') + 1);
            boolean pair = words.indexOf(' ') >= 0;
            keys.put((pair ? "2-N=" : "1-N=") + words.replace(' ', '/'), key);
        });
        return keys;
    }
}
