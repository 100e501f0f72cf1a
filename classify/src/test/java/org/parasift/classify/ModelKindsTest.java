package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.model.BoostedEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;

/** Users call the same methods on every kind of model. */
class ModelKindsTest {
    private static final Model BUILT_IN = ParagraphClassifier.builtIn().model();

    static Stream<Model> models() {
        return Stream.concat(Models.ofAllKinds(), Stream.of(BUILT_IN, boosted()));
    }

    private static Model boosted() {
        Recipe recipe = Recipe.parse("recipe 1\ntokens\nshape\nweighting tf=count idf=no norm=none");
        Trees trees = Trees.builder(recipe.compile(Knowledge.NONE).columns(), new double[] {0.5})
                .build();
        return ModelImpl.of(BoostedEngine.of(recipe, List.of("a", "b"), trees));
    }

    @ParameterizedTest
    @MethodSource("models")
    void noSettingDependsOnTheKind(Model model) {
        List<String> dropped = model.labels().subList(1, 2);
        Model changed = model.anySubject()
                .keepOtherLanguages()
                .keepUnrelated()
                .withBuiltInMarkup()
                .withManifest(model.manifest())
                .withPolicy(model.policy())
                .withTemplates(model.templates())
                .withLabelThresholds(Collections.nCopies(model.labels().size(), 0.5))
                .withDropLabels(dropped)
                .withDropThreshold(0.9);
        assertThat(changed.judgesSubject()).isFalse();
        assertThat(changed.dropLabels()).isEqualTo(dropped);
        assertThat(changed.policy().drop()).isEqualTo(0.9);
        assertThat(changed.languageIdModel().isPresent())
                .isEqualTo(model.languageIdModel().isPresent());
        assertThat(changed.recipeText()).startsWith("recipe 1\n");
        assertThat(changed.toString()).startsWith("Model[");
    }

    @Test
    void theStoryOfANewsModelIsNoLabelToDrop() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BUILT_IN.withDropLabels(List.of("on-topic")))
                .withMessage("a news model can drop only the label spam");
    }

    @Test
    void aPolicyCannotNameALabelThatTheModelMayNotDrop() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BUILT_IN.withPolicy(new DecisionPolicy("on-topic", 0.5, 0.5)))
                .withMessage("a news model can drop only the label spam");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BUILT_IN.withPolicy(new DecisionPolicy("junk", 0.5, 0.5)))
                .withMessageContaining("junk");
        DecisionPolicy policy = new DecisionPolicy("b", 0.3, 0.8);
        assertThat(Models.threeLabels().withPolicy(policy).policy()).isEqualTo(policy);
    }

    @Test
    void aClassifierPrintsItsModel() {
        assertThat(ParagraphClassifier.of(BUILT_IN)).hasToString("ParagraphClassifier[" + BUILT_IN + "]");
    }

    @Test
    void aModelPrintsItsKindAndSettings() {
        assertThat(BUILT_IN).hasToString("Model[network; labels: on-topic, spam; drops: spam; topic: geopolitics]");
        assertThat(Models.threeLabels().toString()).matches("Model\\[linear, \\d+ features; labels: a, b, c]");
        assertThat(Models.either()).hasToString("Model[old tree model; labels: on-topic, spam; drops: spam]");
    }

    @Test
    void aModelHasFewMethods() {
        assertThat(Model.class.getDeclaredMethods())
                .filteredOn(method -> Modifier.isPublic(method.getModifiers()))
                .hasSizeLessThanOrEqualTo(20);
    }
}
