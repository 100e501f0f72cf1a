package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.classifier.Session;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.TreeParts;
import org.parasift.classify.internal.unit.ArticleSettings;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.text.Article;

class ParagraphClassifierTest {
    private static final Article ARTICLE = Article.of(
            "a", List.of("Troops leave Iraq", "The troops left on Monday.", "Read more", "Troops leave Iraq"));

    @Test
    void predictsEveryParagraph() {
        ParagraphClassifier classifier = ParagraphClassifier.of(Models.articles());
        List<Verdict> verdicts = classifier.classify(ARTICLE);
        assertThat(verdicts).extracting(Verdict::label).containsExactly("on-topic", "on-topic", "spam", "spam");
        assertThat(verdicts).extracting(Verdict::paragraph).isEqualTo(ARTICLE.paragraphs());
        assertThat(verdicts.get(3).decision()).isEqualTo(Decision.DROP);
    }

    @Test
    void reasonsAddUpToTheScoreExactly() {
        for (Model model : List.of(
                Models.articles(),
                Models.threeLabels(),
                Models.trees(),
                Models.either(),
                Models.smoothed(),
                Models.withTopicScore())) {
            ParagraphClassifier classifier = ParagraphClassifier.of(model);
            for (int p = 0; p < 4; p++) {
                Explanation explanation = classifier.explain(ARTICLE, p);
                assertThat(classifier.explain(ARTICLE).get(p))
                        .as("the article is read once")
                        .usingRecursiveComparison()
                        .isEqualTo(explanation);
                double sum = 0;
                for (Reason reason : explanation.reasons()) {
                    sum += reason.contribution();
                }
                assertThat(sum).isEqualTo(explanation.score());
            }
        }
    }

    /** The contribution of neighbours is a separate reason. */
    @Test
    void aRunIsAReason() {
        ParagraphClassifier plain = ParagraphClassifier.of(Models.either());
        ParagraphClassifier smoothed =
                ParagraphClassifier.of(TreeParts.smoothed(Models.either(), new RunSmoothing(1, 8)));
        Explanation before = plain.explain(ARTICLE, 2);
        Explanation after = smoothed.explain(ARTICLE, 2);
        assertThat(before.reasons()).extracting(Reason::feature).doesNotContain("run");
        assertThat(after.reasons().getLast().feature()).isEqualTo("run");
        assertThat(after.score()).isGreaterThan(before.score());
    }

    @Test
    void reasonsHaveReadableNames() {
        assertThat(ParagraphClassifier.of(Models.articles()).explain(ARTICLE, 3).strongest(2))
                .extracting(Reason::feature)
                .contains("repetition:equal");
    }

    @Test
    void unknownTextGetsThePrior() {
        Verdict verdict = ParagraphClassifier.of(Models.threeLabels()).classifyText("qqq zzz");
        double[] prior = {0.1, 0.2, 0.3};
        Link.SOFTMAX.apply(prior);
        assertThat(verdict.probabilities().toArray()).containsExactly(prior, within(1e-12));
        assertThat(ParagraphClassifier.of(Models.threeLabels()).classifyText("").label())
                .isEmpty();
    }

    /** The remaining scores are still smoothed. */
    @Test
    void anyTopicKeepsSmoothing() {
        RunSmoothing second = new RunSmoothing(1, 1.5);
        Model model = TreeParts.smoothed(Models.withTopicScore(), second);
        assertThat(TreeParts.stages(model.anySubject()).smoothing()).contains(second);
        assertThat(TreeParts.stages(ModelSections.parse(ModelSections.bytes(model)))
                        .smoothing())
                .contains(second);
        assertThat(TreeParts.stages(TreeParts.smoothed(Models.withTopicScore(), new RunSmoothing(2, 1.5))
                                .anySubject())
                        .smoothing())
                .isEmpty();
    }

    /** Disabling the topic filter removes the third score and nothing else. */
    @Test
    void anyTopicIgnoresTheTopicScore() {
        Model model = Models.withTopicScore();
        Model any = model.anySubject();
        assertThat(model.judgesSubject()).isTrue();
        assertThat(any.judgesSubject()).isFalse();
        assertThat(any.manifest()).containsEntry("subject", "any");
        assertThat(Models.either().anySubject().manifest()).doesNotContainKey("subject");
        assertThat(Models.articles().judgesSubject()).isFalse();

        boolean byTopic = false;
        Session all = new Session(model);
        Session fewer = new Session(any);
        for (String text : List.of("troops leave iraq", "read more", "the troops left", "")) {
            all.open(text);
            fewer.open(text);
            all.classify(0);
            fewer.classify(0);
            double[] scores = scores(model, text);
            assertThat(scores(any, text)).containsExactly(scores[0], scores[1]);
            double own = Math.max(scores[0], scores[1]);
            assertThat(all.probability(1)).isEqualTo(Logistic.of(Math.max(own, scores[2])));
            assertThat(fewer.probability(1)).isEqualTo(Logistic.of(own));
            byTopic |= scores[2] >= own;
        }
        assertThat(byTopic).as("the third score decides somewhere").isTrue();
    }

    private static double[] scores(Model model, String text) {
        UnitTable table = ModelImpl.of(model).pipeline().analyzer().analyze(text, ArticleSettings.DEFAULT);
        return table.get(0).scores.values();
    }

    @Test
    void pretrainedVectorsAloneDropOnlyWhatTheyAreCertainOf() {
        VectorTable table = VectorTable.of(
                List.of("valoshkin", "boletín", "troops"),
                List.of(new float[] {1, 3}, new float[] {1, 0}, new float[] {1, 3}));
        Recipe texts = Recipe.texts();
        List<FeatureFamily> families = new ArrayList<>(texts.families());
        families.add(new VectorColumns(table));
        Recipe recipe = new Recipe(texts.tailorings(), families, texts.weighting());
        ParagraphClassifier classifier =
                ParagraphClassifier.of(Models.with(recipe, Map.of("vector:0", 5.0, "word:troops", 0.01)));

        Verdict guessed = classifier.classifyText("Valoshkin");
        assertThat(guessed.probability("spam")).isBetween(0.5, 0.9);
        assertThat(guessed.decision()).isEqualTo(Decision.REVIEW);
        assertThat(guessed.basis()).isEqualTo(Basis.UNKNOWN_WORDS);
        assertThat(classifier.classifyText("Boletín").decision()).isEqualTo(Decision.DROP);
        Verdict known = classifier.classifyText("Troops");
        assertThat(known.probability("spam")).isBetween(0.5, 0.9);
        assertThat(known.decision()).isEqualTo(Decision.DROP);
    }

    @Test
    void aLinearModelNeverDropsTextWithoutKnownWords() {
        Recipe texts = Recipe.texts();
        long known = FeatureWeights.of(Models.with(texts, Map.of("word:troops", 1.0)))
                .key(0);
        Model biased = ModelImpl.of(LinearEngine.of(
                texts,
                List.of("on-topic", "spam"),
                Link.SOFTMAX,
                new double[] {0, 2},
                new long[] {known},
                new double[] {0, 0.5}));
        ParagraphClassifier classifier = ParagraphClassifier.of(biased);
        Verdict unknown = classifier.classifyText("Arkadz Valoshkin");
        assertThat(unknown.decision()).isEqualTo(Decision.REVIEW);
        assertThat(unknown.basis()).isEqualTo(Basis.UNKNOWN_WORDS);
        assertThat(unknown.probability("spam")).isCloseTo(Logistic.of(2), within(1e-12));
        Verdict read = classifier.classifyText("Troops");
        assertThat(read.decision()).isEqualTo(Decision.DROP);
        assertThat(read.basis()).isEqualTo(Basis.PARAGRAPH);
    }
}
