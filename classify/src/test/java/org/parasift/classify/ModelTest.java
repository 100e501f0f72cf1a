package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.recipe.Recipe;

class ModelTest {
    @Test
    void featuresOfALinearModelHaveKeysAndWeights() {
        ModelImpl model = ModelImpl.of(Models.with(Recipe.articles(), Map.of("word:read more", 5.0)));
        assertThat(model.size()).isEqualTo(1);
        assertThat(model.key(0)).isNotZero();
        assertThat(model.weight(0, 1)).isEqualTo(5);
        assertThat(model.weight(0, 0)).isEqualTo(-5);
        assertThatThrownBy(() -> model.weight(1, 0)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> model.weight(0, 2)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void aModelOfTreesHasNoWeightedFeatures() {
        ModelImpl model = ModelImpl.of(Models.trees());
        assertThat(model.size()).isZero();
        assertThatThrownBy(() -> model.key(0)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> model.weight(0, 0)).isInstanceOf(IndexOutOfBoundsException.class);
    }
}
