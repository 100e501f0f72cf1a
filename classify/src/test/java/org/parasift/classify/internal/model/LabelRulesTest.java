package org.parasift.classify.internal.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.Session;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureBuffer;

class LabelRulesTest {

    private static final String TEXT = "offer";

    /** Gives the text the probabilities 0.3, 0.3 and 0.4. */
    private static final ModelImpl MODEL = ModelImpl.of(model());

    private static Model model() {
        Recipe recipe = Recipe.texts();
        Extractor extractor = recipe.compile();
        AnalyzedPage page = new AnalyzedPage();
        page.open(TEXT, extractor.tokenizer());
        FeatureBuffer features = new FeatureBuffer();
        extractor.extract(page, 0, features);
        return ModelImpl.of(LinearEngine.of(
                recipe,
                List.of("advert", "gossip", "news"),
                Link.SOFTMAX,
                new double[] {Math.log(0.3), Math.log(0.3), Math.log(0.4)},
                new long[] {features.key(0)},
                new double[] {1, 1, 1}));
    }

    private static Verdict afterStoring(Model model) {
        return ParagraphClassifier.of(ModelSections.parse(ModelSections.bytes(model)))
                .classifyText(TEXT);
    }

    @Test
    void thresholdsChangeOnlyTheLabel() {
        Model model = MODEL.withDropLabels(List.of("gossip")).withLabelThresholds(List.of(0.3, 0.1, 0.6));
        Verdict verdict = afterStoring(model);
        Session session = new Session(model);
        session.open(TEXT);

        assertThat(verdict.label()).isEqualTo("gossip");
        assertThat(session.classify(0)).isOne();
        assertThat(verdict.probability()).isEqualTo(verdict.probability("gossip"));
        assertThat(verdict.probabilities()).isEqualTo(afterStoring(MODEL).probabilities());
        assertThat(verdict.decision()).isEqualTo(Decision.KEEP);
        assertThat(afterStoring(model.withLabelThresholds(List.of())).label()).isEqualTo("news");
    }

    @Test
    void aLabelIsPredictedExactlyFromItsThreshold() {
        double gossip = afterStoring(MODEL).probability("gossip");
        assertThat(afterStoring(ModelLabels.of(MODEL).withThreshold("gossip", gossip))
                        .label())
                .isEqualTo("gossip");
        assertThat(afterStoring(ModelLabels.of(MODEL).withThreshold("gossip", Math.nextUp(gossip)))
                        .label())
                .isEqualTo("news");
        assertThat(afterStoring(ModelLabels.of(MODEL).withThreshold("news", 0.5))
                        .label())
                .isEqualTo("advert");
    }

    @Test
    void theMostProbableOfTheLabelsThatReachTheirThresholdsIsPredicted() {
        Model model = ModelLabels.of(ModelLabels.of(MODEL).withThreshold("advert", 0.01))
                .withThreshold("news", 0.35);
        assertThat(afterStoring(model).label()).isEqualTo("news");
        assertThat(ModelLabels.of(ModelSections.parse(ModelSections.bytes(model)))
                        .thresholds())
                .isEqualTo(Map.of("advert", 0.01, "news", 0.35));
        assertThat(ModelSections.bytes(model.withLabelThresholds(List.of()))).isEqualTo(ModelSections.bytes(MODEL));
    }

    @Test
    void theClosestLabelIsPredictedIfAllMissTheirThresholds() {
        Model model = ModelLabels.of(ModelLabels.of(ModelLabels.of(MODEL).withThreshold("advert", 0.9))
                        .withThreshold("gossip", 0.5))
                .withThreshold("news", 0.9);
        assertThat(afterStoring(model).label()).isEqualTo("gossip");
    }

    @Test
    void theDropThresholdFollowsThatOfTheLabelToDrop() {
        List<String> advert = List.of("advert");
        assertThat(afterStoring(ModelLabels.of(MODEL.withDropLabels(advert)).withThreshold("advert", 0.2))
                        .decision())
                .isEqualTo(Decision.DROP);
        assertThat(afterStoring(ModelLabels.of(MODEL)
                                .withThreshold("advert", 0.2)
                                .withDropLabels(advert))
                        .decision())
                .isEqualTo(Decision.DROP);
        assertThat(afterStoring(ModelLabels.of(MODEL.withDropLabels(advert)).withThreshold("gossip", 0.2))
                        .decision())
                .isEqualTo(Decision.KEEP);
    }

    @Test
    void oneOfTwoLabelsHasAThreshold() {
        ParagraphClassifier classifier =
                ParagraphClassifier.builtIn().withThreshold("spam", 0.9).withThreshold("on-topic", 0.7);
        assertThat(classifier.thresholds()).isEqualTo(Map.of("on-topic", 0.7));
        assertThat(classifier.model().policy().drop()).isEqualTo(0.3);
        assertThat(classifier.classifyText("Read more").label()).isEqualTo("spam");
        assertThat(classifier
                        .withThreshold("on-topic", 0)
                        .classifyText("Read more")
                        .label())
                .isEqualTo("on-topic");
    }

    @Test
    void aThresholdRequiresAKnownLabelAndAProbability() {
        assertThatThrownBy(() -> ModelLabels.of(MODEL).withThreshold("sport", 0.5))
                .hasMessage("the model has no label 'sport' (its labels: advert, gossip, news)");
        assertThatThrownBy(() -> ModelLabels.of(MODEL).withThreshold("news", 80))
                .hasMessage("threshold 80.0 (expected 0 to 1)");
    }

    @Test
    void probabilitiesOfDropLabelsAddUp() {
        Model both = MODEL.withDropLabels(List.of("gossip", "advert"));

        assertThat(afterStoring(both).decision()).isEqualTo(Decision.DROP);
        assertThat(afterStoring(both.withDropThreshold(0.55)).decision()).isEqualTo(Decision.DROP);
        assertThat(afterStoring(both.withDropThreshold(0.65)).decision()).isEqualTo(Decision.REVIEW);
        assertThat(afterStoring(both.withDropLabels(List.of("advert"))).decision())
                .isEqualTo(Decision.KEEP);
    }

    @Test
    void onlyModelsWithRulesNeedVersionNine() {
        assertThat(ModelSections.version(MODEL.withDropLabels(List.of("advert"))))
                .isOne();
        assertThat(ModelSections.version(MODEL.withDropLabels(List.of("advert", "gossip"))))
                .isEqualTo(9);
        assertThat(ModelSections.version(MODEL.withLabelThresholds(List.of(0.3, 0.1, 0.6))))
                .isEqualTo(9);
    }

    @Test
    void rulesMustFitTheLabels() {
        assertThatThrownBy(() -> MODEL.withLabelThresholds(List.of(0.5, 0.5)))
                .hasMessageContaining("2 label thresholds");
        assertThatThrownBy(() -> MODEL.withLabelThresholds(List.of(0.5, 0.5, Double.NaN)))
                .hasMessageContaining("NaN");
        assertThatThrownBy(() -> MODEL.withDropLabels(List.of("spam"))).hasMessageContaining("[spam]");
        assertThatThrownBy(() -> MODEL.withDropLabels(MODEL.labels())).hasMessageContaining("not all");
        assertThatThrownBy(() -> ParagraphClassifier.builtIn().model().withDropLabels(List.of("on-topic")))
                .hasMessageContaining("only the label spam");
    }
}
