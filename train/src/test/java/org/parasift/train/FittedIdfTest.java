package org.parasift.train;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Idf;
import org.parasift.train.fit.TrainerSpec;

class FittedIdfTest {
    @Test
    void fitLearnsTheWeightsThatTrainingStores() throws IOException {
        List<String> texts = IntStream.range(0, 24)
                .mapToObj(i -> (i % 2 == 0 ? "late goal" : "bank rates") + " day" + i % 5 + " item" + i)
                .toList();
        List<String> labels = IntStream.range(0, 24)
                .mapToObj(i -> i % 2 == 0 ? "sport" : "business")
                .toList();
        Model model = Training.of(texts, labels)
                .recipe(FeatureRecipe.parse("texts"))
                .trainer(TrainerSpec.USUAL)
                .run()
                .classifier()
                .model();
        var stored = ModelImpl.of(model).engine().common().knowledge().idf().orElseThrow();

        FeatureExtractor features = FeatureRecipe.texts().fit(texts);
        Idf fitted = features.idf().orElseThrow();
        assertThat(features.recipe()).isEqualTo(FeatureRecipe.parse("texts"));
        Map<Long, Float> byKey = new HashMap<>();
        for (int i = 0; i < fitted.size(); i++) {
            byKey.put(fitted.key(i), fitted.weight(i));
        }
        // A model omits the 24 items, their 24 pairs with a day, and the six pairs with a day that fewer than three
        // texts have.
        assertThat(stored.size()).isEqualTo(fitted.size() - 54);
        for (int i = 0; i < stored.size(); i++) {
            assertThat(byKey).containsEntry(stored.key(i), stored.weight(i));
        }
    }
}
