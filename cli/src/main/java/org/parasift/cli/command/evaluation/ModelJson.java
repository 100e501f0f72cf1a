package org.parasift.cli.command.evaluation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.parasift.classify.WordEffect;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.internal.json.JsonWriter;

/** What {@code inspect --json} prints of either kind of model. */
record ModelJson(
        List<String> labels,
        boolean isMultiLabel,
        Map<String, Double> thresholds,
        List<String> featureColumns,
        Function<String, List<WordEffect>> words,
        Recipe recipe,
        Map<String, String> manifest) {

    static ModelJson of(ModelImpl model) {
        return new ModelJson(
                model.labels(),
                false,
                ModelLabels.of(model).thresholds(),
                model.engine().recipe().columnNames(),
                FeatureWeights.of(model)::strongestWords,
                model.engine().recipe(),
                model.manifest());
    }

    static ModelJson of(MultiLabelModelImpl model) {
        return new ModelJson(
                model.labels(),
                true,
                model.thresholds(),
                model.featureColumns(),
                model::strongestWords,
                model.recipe(),
                model.manifest());
    }

    /** Returns the JSON object, with at most this many words for each label. */
    String text(int maxWords) {
        Map<String, Object> strongest = new LinkedHashMap<>();
        for (String label : labels) {
            strongest.put(
                    label,
                    words.apply(label).stream()
                            .limit(maxWords)
                            .map(ModelJson::fields)
                            .toList());
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("labels", labels);
        fields.put("multiLabel", isMultiLabel);
        fields.put("thresholds", thresholds);
        fields.put("featureColumns", featureColumns);
        fields.put("strongestWords", strongest);
        fields.put("recipe", recipe.toString());
        fields.put("manifest", manifest);
        recipe.encoder()
                .flatMap(SentenceEncoder::locate)
                .ifPresent(folder -> fields.put("encoderFolder", folder.toString()));
        return JsonWriter.indented(fields);
    }

    private static Map<String, Object> fields(WordEffect word) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("word", word.word());
        fields.put("effect", word.effect());
        return fields;
    }
}
