package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.recipe.Recipe;

class ModelTest {
    @Test
    void featuresOfALinearModelHaveKeysAndWeights() {
        ModelImpl model = ModelImpl.of(Models.with(Recipe.articles(), Map.of("word:read more", 5.0)));
        assertThat(FeatureWeights.of(model).size()).isEqualTo(1);
        assertThat(FeatureWeights.of(model).key(0)).isNotZero();
        assertThat(FeatureWeights.of(model).weight(0, 1)).isEqualTo(5);
        assertThat(FeatureWeights.of(model).weight(0, 0)).isEqualTo(-5);
        assertThatThrownBy(() -> FeatureWeights.of(model).weight(1, 0)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> FeatureWeights.of(model).weight(0, 2)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void aModelOfTreesHasNoWeightedFeatures() {
        ModelImpl model = ModelImpl.of(Models.trees());
        assertThat(FeatureWeights.of(model).size()).isZero();
        assertThatThrownBy(() -> FeatureWeights.of(model).key(0)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> FeatureWeights.of(model).weight(0, 0)).isInstanceOf(IndexOutOfBoundsException.class);
    }
}
