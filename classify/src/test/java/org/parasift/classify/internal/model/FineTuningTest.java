package org.parasift.classify.internal.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Explanation;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.classifier.FineTuningInputs;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.text.Article;

class FineTuningTest {
    private static final ModelImpl BASE =
            ModelImpl.of(ParagraphClassifier.builtIn().model().anySubject());
    private static final Article ARTICLE = Article.of(
            "a",
            List.of(
                    "Ceasefire talks resume in Cairo",
                    "Delegations from both countries met on Monday, the foreign ministry said in a statement.",
                    "The mediators expect an agreement on the exchange of prisoners by the end of the week.",
                    "Sign up for our newsletter",
                    "[Home](/) [World](/world)"));

    /** Gives every feature of the article a random weight. */
    private static FineTuning random(long seed, double scale) {
        SplittableRandom random = new SplittableRandom(seed);
        Map<Long, Double> weights = new TreeMap<>();
        FineTuningInputs.extract(ArticleClassifier.of(BASE).score(ARTICLE), (paragraph, score, features, sparse) -> {
            for (int i = 0; i < features.size(); i++) {
                weights.put(features.key(i), random.nextDouble(-0.1, 0.1));
            }
        });
        return FineTuning.of(
                scale,
                0.25,
                weights.keySet().stream().mapToLong(Long::longValue).toArray(),
                weights.values().stream().mapToDouble(Double::doubleValue).toArray(),
                true);
    }

    private static double[] scores(Model model) {
        return ParagraphClassifier.of(model).explain(ARTICLE).stream()
                .mapToDouble(Explanation::score)
                .toArray();
    }

    @Test
    void scaleAndBiasApplyToTheBaseScore() {
        double[] before = scores(BASE);
        double[] after = scores(FeatureWeights.of(BASE)
                .fineTuned(FineTuning.of(0.5, 1, new long[0], new double[0], false))
                .orElseThrow());
        for (int p = 0; p < before.length; p++) {
            assertThat(after[p]).isCloseTo(0.5 * before[p] + 1, within(1e-9));
        }
    }

    @Test
    void contributionsAddUpToTheScore() {
        for (Explanation why : ParagraphClassifier.of(
                        FeatureWeights.of(BASE).fineTuned(random(1, 0.8)).orElseThrow())
                .explain(ARTICLE)) {
            double sum = 0;
            for (Reason reason : why.reasons()) {
                sum += reason.contribution();
            }
            assertThat(sum).isCloseTo(why.score(), within(1e-12));
            assertThat(why.reasons()).anyMatch(reason -> reason.feature().startsWith("word:"));
        }
    }

    @Test
    void twoCorrectionsMergeIntoOne() {
        double[] first =
                scores(FeatureWeights.of(BASE).fineTuned(random(1, 0.8)).orElseThrow());
        double[] secondAlone =
                scores(FeatureWeights.of(BASE).fineTuned(random(2, 0)).orElseThrow());
        ModelImpl both = FeatureWeights.of(
                        FeatureWeights.of(BASE).fineTuned(random(1, 0.8)).orElseThrow())
                .fineTuned(random(2, 0.5))
                .orElseThrow();
        double[] merged = scores(both);
        for (int p = 0; p < first.length; p++) {
            assertThat(merged[p]).isCloseTo(0.5 * first[p] + secondAlone[p], within(1e-5));
        }
        assertThat(FeatureWeights.of(both).size())
                .isEqualTo(FeatureWeights.of(
                                FeatureWeights.of(BASE).fineTuned(random(1, 1)).orElseThrow())
                        .size());
    }

    @Test
    void theTopicIsReadFromTheSameTextAsBefore() {
        Model builtIn = ParagraphClassifier.builtIn().model();
        Model keepingAll = FeatureWeights.of(builtIn)
                .fineTuned(FineTuning.of(1, -30, new long[0], new double[0], false))
                .orElseThrow();
        Article article = Article.of(
                "a",
                List.of(
                        "The mayors of both border towns met on Monday to discuss the closed bridge and the price of fuel.",
                        "Sign up for our football newsletter",
                        "Subscribe for recipes, celebrity gossip and horoscopes"));
        assertThat(ParagraphClassifier.of(keepingAll).topic(article))
                .isPresent()
                .isEqualTo(ParagraphClassifier.of(builtIn).topic(article));
    }

    @Test
    void survivesFilesCopiesAndCompaction() {
        ModelImpl tuned = SelfChecks.record(
                FeatureWeights.of(BASE).fineTuned(random(1, 0.8)).orElseThrow(), List.of("Sign up for our newsletter"));
        byte[] bytes = ModelSections.bytes(tuned);
        assertThat(ByteBuffer.wrap(bytes).getInt(8)).as("format version").isEqualTo(12);
        assertThat(scores(ModelSections.parse(bytes))).isEqualTo(scores(tuned));
        assertThat(scores(TreeParts.withKnowledge(tuned, tuned.engine().common().knowledge())
                        .withPolicy(DecisionPolicy.STANDARD)))
                .isEqualTo(scores(tuned));

        assertThat(FeatureWeights.of(FeatureWeights.of(tuned).compact(20)).size())
                .isEqualTo(20);
        Model compact =
                ModelSections.parse(ModelSections.bytes(FeatureWeights.of(tuned).compact(100_000)));
        assertThat(scores(compact)).containsExactly(scores(tuned), within(0.05));
        assertThat(scores(FeatureWeights.of(compact).fineTuned(random(2, 1)).orElseThrow()))
                .containsExactly(
                        scores(FeatureWeights.of(tuned).fineTuned(random(2, 1)).orElseThrow()), within(0.1));
    }

    @Test
    void linearModelsAreRefused() {
        ModelImpl linear = ModelImpl.of(LinearEngine.of(
                Recipe.texts(), List.of("a", "b"), Link.SOFTMAX, new double[2], new long[0], new double[0]));
        assertThat(FeatureWeights.of(linear).fineTuned(random(1, 1))).isEmpty();
        assertThatThrownBy(() -> TreeParts.corrected(linear, random(1, 1)))
                .hasMessageContaining("requires trees or a network");
    }
}
