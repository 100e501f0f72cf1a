package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.internal.classifier.Session;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.SelfChecks;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** Other names change what a model calls its labels, and nothing else. */
class LabelNamesTest {
    private static final ModelImpl STANDARD =
            ModelImpl.of(ParagraphClassifier.builtIn().model());
    private static final LabelNames REVERSED = new LabelNames("keep", "drop");

    private static final Article ARTICLE = ParagraphSplitter.split("a", """
            India and China agreed on Monday to withdraw troops from their disputed border.
            Share this article
            The foreign ministers said that military commanders would meet again in June.
            """);

    @ParameterizedTest
    @CsvSource({"keep,drop", "geopolitics,spam", "1,0", "spam,on-topic"})
    void predictionsHaveTheNames(String story, String spam) {
        LabelNames names = new LabelNames(story, spam);
        Model model = ModelLabels.of(STANDARD).withNames(names);
        ParagraphClassifier named = ParagraphClassifier.of(model);
        List<Explanation> before = ParagraphClassifier.of(STANDARD).explain(ARTICLE);
        Session session = new Session(model);
        session.open(ARTICLE);

        assertThat(model.labels()).isSorted().containsExactlyInAnyOrder(story, spam);
        assertThat(model.dropLabels()).containsExactly(spam);
        assertThat(named.classify(ARTICLE)).extracting(Verdict::label).containsExactly(story, spam, story);
        for (int i = 0; i < before.size(); i++) {
            Explanation after = named.explain(ARTICLE, i);
            double probability = before.get(i).verdict().probability("spam");
            assertThat(after.label()).isEqualTo(names.named(before.get(i).label()));
            assertThat(after.verdict().probabilities().labels()).isEqualTo(model.labels());
            assertThat(after.verdict().probability(spam)).isEqualTo(probability);
            assertThat(model.labels().get(session.classify(i)))
                    .isEqualTo(after.verdict().label());
            assertThat(session.probability(model.labels().indexOf(spam))).isEqualTo(probability);
        }
    }

    @Test
    void cleaningRemovesTheSameTextForTheSameReasons() {
        CleanedArticle before =
                ArticleCleaner.of(ParagraphClassifier.of(STANDARD)).clean(ARTICLE);
        CleanedArticle after = ArticleCleaner.of(
                        ParagraphClassifier.of(ModelLabels.of(STANDARD).withNames(REVERSED)))
                .clean(ARTICLE);

        assertThat(after.text()).isEqualTo(before.text()).doesNotContain("Share");
        assertThat(after.removed()).singleElement().satisfies(span -> {
            assertThat(span.verdict().label()).isEqualTo("drop");
            assertThat(span.reason()).isEqualTo(before.removed().get(0).reason());
        });
    }

    @Test
    void settingsUseTheNames() {
        ModelImpl model = ModelLabels.of(STANDARD)
                .withNames(REVERSED)
                .withLabelThresholds(List.of(0.3, 0.7))
                .withPolicy(new DecisionPolicy("drop", 0.4, 0.6))
                .withDropThreshold(0.9);
        Model standard = ModelLabels.of(model).withNames(LabelNames.STANDARD);

        assertThat(model.policy()).isEqualTo(new DecisionPolicy("drop", 0.4, 0.9));
        assertThat(model.labelThresholds()).containsExactly(0.3, 0.7);
        assertThat(standard.policy()).isEqualTo(new DecisionPolicy("spam", 0.4, 0.9));
        assertThat(standard.labelThresholds()).containsExactly(0.7, 0.3);
    }

    @Test
    void aFileKeepsTheNamesInFormatTen() throws IOException {
        ModelImpl linear = ModelImpl.of(linear("on-topic", "spam"));
        byte[] file = bytes(SelfChecks.record(ModelLabels.of(linear).withNames(REVERSED), List.of("a text")));
        Model read = ModelFile.read(new ByteArrayInputStream(file));

        assertThat(ByteBuffer.wrap(file).getInt(8)).isEqualTo(10);
        assertThat(ByteBuffer.wrap(bytes(linear)).getInt(8)).isEqualTo(1);
        assertThat(read.labels()).containsExactly("drop", "keep");
        assertThat(FeatureWeights.of(read).weight(0, 0))
                .isEqualTo(FeatureWeights.of(linear).weight(0, 1))
                .isPositive();
        assertThat(read.withDropLabels(List.of("keep")).dropLabels()).containsExactly("keep");
        assertThat(bytes(read)).isEqualTo(file);
    }

    @Test
    void onlyTheStandardLabelsHaveOtherNames() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ModelLabels.of(linear("ham", "spam")).withNames(REVERSED))
                .withMessageContaining("[ham, spam]");
    }

    private static Model linear(String... labels) {
        return ModelImpl.of(LinearEngine.of(
                Recipe.texts(), List.of(labels), Link.SOFTMAX, new double[2], new long[] {1}, new double[] {0, 2}));
    }

    private static byte[] bytes(Model model) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ModelFile.write(model, out);
        return out.toByteArray();
    }
}
