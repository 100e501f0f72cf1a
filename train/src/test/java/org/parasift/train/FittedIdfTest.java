package org.parasift.train;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Idf;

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
                .run()
                .classifier()
                .model();
        var stored = ModelImpl.of(model).knowledge().idf().orElseThrow();

        FeatureExtractor features = FeatureRecipe.texts().fit(texts);
        Idf fitted = features.idf().orElseThrow();
        assertThat(features.recipe()).isEqualTo(FeatureRecipe.parse("texts"));
        assertThat(fitted.size()).isEqualTo(stored.size());
        for (int i = 0; i < fitted.size(); i++) {
            assertThat(fitted.key(i)).isEqualTo(stored.key(i));
            assertThat(fitted.weight(i)).isEqualTo(stored.weight(i));
        }
    }
}
