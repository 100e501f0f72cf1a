package org.parasift.train.internal.finetune;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.tuning.LabelAgreement;

/** Teaches the built-in model's pass for unrelated paragraphs a new kind of spam, and a kind of digression. */
class UnrelatedFitTest {
    private static final Model BASE = ParagraphClassifier.builtIn().model().anySubject();

    private static final List<String> FORECASTS = List.of(
            "Showers will clear by noon, with sunny spells and a high of 18 degrees in a light westerly wind.",
            "Tonight will be cloudy with patchy rain, and temperatures will fall to six degrees by dawn.",
            "Fog will lift slowly on Friday, followed by sunshine and a gentle breeze along the coast.",
            "A cold front brings heavy showers and gusty winds tomorrow, with highs of eleven degrees.",
            "The weekend looks dry and mild, with long sunny spells and the chance of frost overnight.",
            "Expect drizzle in the morning, brighter skies after lunch and a high of 14 degrees.",
            "Sunday will start cloudy with light showers, then turn sunny with a high of 16 degrees.");

    private static final List<String> RECIPES = List.of(
            "Preheat the oven, whisk the eggs with the sugar and fold in the flour until the batter is smooth.",
            "Fry the onions in butter, add the garlic and two cups of rice, and simmer for twenty minutes.",
            "Knead the dough for ten minutes, brush it with olive oil and bake until the crust is golden.",
            "Stir the lentils into the stock, season with cumin and salt, and serve with fresh parsley.",
            "Mix the yoghurt with chopped mint, a pinch of salt and a tablespoon of lemon juice.",
            "Roast the peppers until soft, peel them and blend with walnuts and a teaspoon of paprika.",
            "Simmer the beans with garlic and onions for an hour, season with salt and serve with rice.");

    private static final List<String> COUNTRIES =
            List.of("Armenia", "Sudan", "Serbia", "Pakistan", "Colombia", "Lebanon", "Ethiopia");

    /** The last article is never labelled. */
    private static final int LABELLED = COUNTRIES.size() - 1;

    private static final int FORECAST = 2;
    private static final int RECIPE = 4;

    private static Article article(int number) {
        String country = COUNTRIES.get(number);
        return Article.of(
                country,
                List.of(
                        country + " agrees to a ceasefire at its border",
                        "The foreign minister of " + country + " said that troops would withdraw from the border.",
                        FORECASTS.get(number),
                        "The United Nations urged " + country + " to resume the peace talks without conditions.",
                        RECIPES.get(number),
                        "Diplomats expect that sanctions on " + country + " will be lifted if the ceasefire holds."));
    }

    private static List<Example> labels() {
        List<Example> rows = new ArrayList<>();
        IntStream.range(0, LABELLED).mapToObj(UnrelatedFitTest::article).forEach(article -> {
            for (int p = 0; p < article.paragraphs().size(); p++) {
                rows.add(new Example(article, p, p == FORECAST ? "spam" : "on-topic", "", Sure.YES, "", 0));
            }
        });
        return rows;
    }

    private static String clean(Model model, Article article) {
        return ArticleCleaner.of(ParagraphClassifier.of(model)).clean(article).text();
    }

    private static double spamProbability(Model model, Article article, int paragraph) {
        return ParagraphClassifier.of(model).classify(article).get(paragraph).probability("spam");
    }

    private static byte[] bytes(Model model) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ModelFile.write(model, out);
        return out.toByteArray();
    }

    @Test
    void theModelFollowsLabelsOfBothClasses() {
        assertThat(new LabelAgreement(BASE, labels()).isComplete()).isFalse();
        Model tuned = new FineTuner(BASE, 1).fit(labels());
        assertThat(new LabelAgreement(tuned, labels()).unfollowed()).isEmpty();
        assertThat(tuned.manifest()).containsEntry(FineTuner.LEFT_OUT, "0");
    }

    @Test
    void aFoldCleansAnUnseenArticleLikeTheFullFit() {
        FineTuner tuner = new FineTuner(BASE, 1);
        Model full = tuner.fit(labels());
        Model fold = tuner.fitFold(labels(), full.policy().drop());
        Article unseen = article(LABELLED);
        assertThat(new LabelAgreement(fold, labels()).unfollowed()).isEmpty();
        assertThat(clean(fold, unseen)).isEqualTo(clean(full, unseen)).isNotEqualTo(clean(BASE, unseen));
    }

    @Test
    void aProtectedParagraphIsKeptDespiteALowThreshold() {
        List<String> lines = new ArrayList<>(IntStream.range(0, RECIPE)
                .filter(p -> p != FORECAST)
                .mapToObj(article(0)::text)
                .toList());
        lines.add("“Play the best online slots and claim your welcome bonus today, with no deposit required.”");
        lines.add(article(0).text(RECIPE + 1));
        Article quoting = Article.of("", lines);
        List<Example> rows = IntStream.range(0, lines.size())
                .mapToObj(p -> new Example(quoting, p, "on-topic", "", Sure.YES, "", 0))
                .toList();
        Model strict = BASE.withDropThreshold(0.4);
        assertThat(new LabelAgreement(strict, rows).isComplete()).isFalse();
        assertThat(new LabelAgreement(new FineTuner(strict, 1).fit(rows), rows).unfollowed())
                .isEmpty();
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void furtherLabelsCanReverseEarlierOnes() {
        List<Example> allStory = labels().stream()
                .map(row -> row.withLabel("on-topic", "", Sure.YES))
                .toList();
        Model twice = new FineTuner(new FineTuner(BASE, 1).fit(labels()), 1).fit(allStory);
        assertThat(new LabelAgreement(twice, allStory).unfollowed()).isEmpty();
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void theSameLabelsGiveTheSameBytes() throws IOException {
        assertThat(bytes(new FineTuner(BASE, 1).fit(labels()))).isEqualTo(bytes(new FineTuner(BASE, 1).fit(labels())));
    }

    @Test
    @Tag("model")
    void bothKindsAreRecognizedInANewArticle() {
        Article unseen = article(LABELLED);
        Model tuned = new FineTuner(BASE, 1).fit(labels());
        assertThat(spamProbability(tuned, unseen, FORECAST)).isGreaterThan(spamProbability(BASE, unseen, FORECAST));
        assertThat(spamProbability(tuned, unseen, RECIPE)).isLessThan(spamProbability(BASE, unseen, RECIPE) / 2);
        assertThat(clean(tuned, unseen)).contains(RECIPES.get(LABELLED)).doesNotContain(FORECASTS.get(LABELLED));
    }

    @Test
    @Tag("model")
    void aReportOnTheWeatherKeepsItsForecasts() {
        Article report = Article.of("", FORECASTS);
        assertThat(clean(new FineTuner(BASE, 1).fit(labels()), report)).isEqualTo(clean(BASE, report));
    }
}
