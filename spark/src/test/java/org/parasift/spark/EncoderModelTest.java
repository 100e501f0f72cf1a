package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Model;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.encoder.EncoderReference;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;

class EncoderModelTest {
    @Test
    void aModelWithASentenceEncoderIsNotSentToExecutors() {
        EncoderReference reference =
                new EncoderReference("/tiny", "model.onnx", "0".repeat(64), "", new float[] {1}, new float[1]);
        FeatureFamily vectors = new VectorColumns(VectorTable.ofEncoder(new SentenceEncoder(reference)));
        Recipe recipe = new Recipe(Set.of(), List.of(vectors), Weighting.BINARY);
        Model model = ModelImpl.of(
                LinearEngine.of(recipe, List.of("a", "b"), Link.SOFTMAX, new double[2], new long[0], new double[0]));
        assertThatThrownBy(() -> SharedModel.bytes(model))
                .hasMessageContaining("Spark cannot run a model with a sentence encoder");
    }
}
