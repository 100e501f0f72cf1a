package org.parasift.train.internal.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Explanation;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.WordEffect;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.recipe.TextTerms;
import org.parasift.train.Training;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerSpec;

class WordRankingTest {
    private static final String SECRET = "goalkeeperzq";
    private static final String VECTORS = "vectors table=multilingual-2";

    private static final List<Example> ROWS = List.of(
            row("sport", "The striker scored a goal in the match"),
            row("sport", "The coach praised the goal of the team"),
            row("sport", "The " + SECRET + " stopped a goal"),
            row("money", "The bank raised the interest rate"),
            row("money", "The shares of the bank fell in a day"),
            row("money", "The investors left a bank"),
            row("weather", "The rain flooded the valley in a day"),
            row("weather", "The storm brought a heavy rain"),
            row("weather", "The wind and the rain of the night"));

    private static Example row(String label, String text) {
        return Example.ofText(text, text, label, "");
    }

    private static Model fit(String families, TrainerSpec trainer) {
        Recipe recipe = Recipe.parse(
                "recipe 1\ntokens\nwords orders=1,2\n" + families + "\nweighting tf=sublinear idf=yes norm=l2");
        return Fitter.fit(ROWS, recipe, trainer, 1);
    }

    private static List<String> words(List<WordEffect> effects) {
        return effects.stream().map(WordEffect::word).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {VECTORS, VECTORS + " signed=no", "chars orders=2,3", "chars orders=3\n" + VECTORS})
    void eachWordIsOneTermAndTheTermsAddUp(String families) {
        ModelImpl model = ModelImpl.of(fit(families, TrainerSpec.USUAL));
        ParagraphClassifier classifier = ParagraphClassifier.of(model);
        for (String text : List.of("The goal, the goal!", "Unheardofword banks", "森林火灾 rain", "?")) {
            for (String label : model.labels()) {
                Explanation why = classifier.explainText(text, label);
                List<String> names = why.reasons().stream().map(Reason::feature).toList();
                assertThat(names).doesNotHaveDuplicates().allMatch(name -> name.matches("bias|rounding|word:.*"));
                assertThat(why.reasons().stream().map(Reason::contribution).reduce(0.0, Double::sum))
                        .isEqualTo(why.score());
                assertThat(unroundedScore(model, text, model.labels().indexOf(label)))
                        .isCloseTo(why.score(), within(1e-4));
            }
        }
    }

    /** Adds the terms before any of them has taken up the rest of the score. */
    private static double unroundedScore(ModelImpl model, String text, int label) {
        LinearWeights weights = model.engine().featureWeights().orElseThrow();
        Extractor extractor = model.engine().extractor();
        AnalyzedPage page = new AnalyzedPage();
        page.open(text, extractor.tokenizer());
        double score = weights.bias(label);
        for (double term :
                new TextTerms(extractor, page, 0, weights::has).contributions(key -> weights.weightOf(key, label))) {
            score += term;
        }
        return score;
    }

    @Test
    void aWordThatTrainingNeverSawIsCreditedWithItsVector() {
        Explanation why =
                ParagraphClassifier.of(fit(VECTORS, TrainerSpec.USUAL)).explainText("a football");
        assertThat(why.label()).isEqualTo("sport");
        assertThat(why.strongest(1).getFirst().feature()).isEqualTo("word:football");
    }

    @Test
    void aNumberInAFeatureColumnIsOneTerm() {
        Extractor extractor = Recipe.parse(
                        "recipe 1\ntokens\nwords orders=1\ncolumns numbers=price:10,20,90\nweighting tf=count idf=no norm=l2")
                .compile();
        AnalyzedPage page = new AnalyzedPage();
        page.open("cheap", extractor.tokenizer());
        page.setCells(Map.of("price", "18"));
        assertThat(new TextTerms(extractor, page, 0, _ -> true).names())
                .contains("word:cheap", "column:price~20")
                .doesNotContain("column:price", "column:price~10");
    }

    @Test
    void eitherOfTwoLabelsCanBeExplained() {
        ParagraphClassifier classifier =
                ParagraphClassifier.of(Fitter.fit(ROWS.subList(0, 6), Recipe.texts(), TrainerSpec.USUAL, 1));
        Explanation money = classifier.explainText("a goal", "money");
        assertThat(money.label()).isEqualTo("money");
        assertThat(money.score())
                .isNegative()
                .isEqualTo(-classifier.explainText("a goal", "sport").score());
        assertThat(money.verdict().toString()).matches("sport 0\\.\\d+");
    }

    @Test
    void theStoredRankingHasTheWordsThatSetALabelApart() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ModelFile.write(WordRanking.addTo(fit(VECTORS, TrainerSpec.USUAL), ROWS), bytes);
        Model model = ModelFile.read(new ByteArrayInputStream(bytes.toByteArray()));

        assertThat(ParagraphClassifier.of(model).strongestWords("sport"))
                .isSortedAccordingTo(Comparator.comparingDouble(word -> -word.effect()));
        assertThat(words(ParagraphClassifier.of(model).strongestWords("sport")))
                .startsWith("goal")
                .contains("striker")
                .doesNotContain("the", "bank");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ParagraphClassifier.of(model).strongestWords("news"));
    }

    @Test
    void aRareWordIsNotStoredAlthoughItsVectorCounts() {
        Model model = WordRanking.addTo(fit(VECTORS, TrainerSpec.USUAL), ROWS);
        assertThat(ParagraphClassifier.of(model).explainText(SECRET).reasons())
                .anyMatch(reason -> reason.feature().equals("word:" + SECRET));
        assertThat(words(ParagraphClassifier.of(model).strongestWords("sport")))
                .noneMatch(word -> word.contains(SECRET));
    }

    @Test
    void theWeightsOfNaiveBayesAreComparedBetweenTheLabels() {
        Model model = WordRanking.addTo(fit("", TrainerSpec.parse("naive-bayes")), ROWS);
        assertThat(words(ParagraphClassifier.of(model).strongestWords("weather")))
                .startsWith("rain");
    }

    @Test
    void aModelWithoutARankingListsWordsByTheirWeights() {
        assertThat(words(ParagraphClassifier.of(fit(VECTORS, TrainerSpec.USUAL)).strongestWords("money"))
                        .subList(0, 3))
                .contains("bank");
    }

    @Test
    void aMultiLabelModelRanksAndExplainsByWords() throws IOException {
        List<String> texts = new ArrayList<>(ROWS.stream().map(Example::text).toList());
        List<Set<String>> labels =
                new ArrayList<>(ROWS.stream().map(row -> Set.of(row.label())).toList());
        texts.add("The rain stopped the match before a goal");
        labels.add(Set.of("sport", "weather"));
        MultiLabelClassifier classifier =
                Training.ofMultiLabel(texts, labels).run().multiLabelClassifier();

        assertThat(words(classifier.strongestWords("weather"))).startsWith("rain");
        assertThat(classifier.explain("heavy snow", "weather"))
                .map(Reason::feature)
                .containsExactlyInAnyOrder("bias", "word:heavy", "word:snow");
    }
}
