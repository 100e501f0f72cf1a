package org.parasift.train.internal.finetune;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Explanation;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Prediction;

class SingleTextFitTest {

    private static final String FORECAST =
            "Expect fog along the coast until noon, then sunny spells and a light westerly wind.";
    private static final List<String> STORY = List.of(
            "India and China agreed on Monday to withdraw troops from their disputed border.",
            "The foreign ministers said that military commanders would meet again in June.",
            "Both governments have deployed thousands of soldiers since the clashes of 2020.",
            "Diplomats warned that the agreement leaves the territorial claims unresolved.");

    private static ParagraphClassifier taught;

    @BeforeAll
    static void fitAndStore() throws IOException {
        Model model = new FineTuner(ParagraphClassifier.builtIn().model(), 1).fit(example("paragraphs.csv"));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        ModelFile.write(model, file);
        taught = ParagraphClassifier.of(ModelFile.read(new ByteArrayInputStream(file.toByteArray())));
    }

    private static Corpus example(String name) throws IOException {
        return CorpusReader.readCsv(
                Path.of(System.getProperty("parasift.root", ".."), "docs/examples", name), CsvColumns.USUAL);
    }

    @Test
    void aFoldOfAnAnalyzedTableLearnsOnlyItsOwnRows() throws IOException {
        Corpus corpus = example("paragraphs.csv");
        List<Example> part = Stream.concat(
                        corpus.counted().stream().filter(TrainingRow::isSpam).limit(20),
                        corpus.counted().stream()
                                .filter(row -> !TrainingRow.isSpam(row))
                                .limit(20))
                .toList();
        FineTuner tuner = new FineTuner(ParagraphClassifier.builtIn().model(), 1);

        // No kind makes a row part of every fold.
        Corpus withKinds = new Corpus(
                corpus.name(),
                corpus.file(),
                true,
                corpus.articles(),
                corpus.examples().stream()
                        .map(row -> row.withLabel(row.label(), "story sample", row.sure()))
                        .toList(),
                corpus.sha256ByFile(),
                0);

        Model fold = tuner.table(withKinds).fit(part);

        Model alone = tuner.fitTexts(part);
        assertThat(wordsOfSingleTexts(fold)).isEqualTo(wordsOfSingleTexts(alone));
        assertThat(wordsOfSingleTexts(fold))
                .hasSizeLessThan(wordsOfSingleTexts(taught.model()).size());
        assertThat(fold.manifest()).containsEntry("fineTuning.paragraphs", Integer.toString(part.size()));
    }

    /** The labels are arbitrary, so only a model that was fitted to a row can know its label. */
    @Test
    void foldsOfOneSolveDoNotKnowTheirHeldOutRows() {
        Random random = new Random(1);
        Corpus corpus = table(SampleParagraphs.STORY.stream()
                .filter(text -> text.chars().allMatch(c -> c < 0x80))
                .limit(200)
                .map(text -> Example.ofText(text, text, random.nextBoolean() ? "spam" : "on-topic", ""))
                .toList());
        Split split = Split.of(corpus, 1);

        TableTuner.Folds folds = new FineTuner(ParagraphClassifier.builtIn().model(), 1)
                .table(corpus)
                .folds(split);

        long heldOut = IntStream.range(0, split.folds())
                .mapToLong(fold -> correct(folds.without(fold), split.test(fold)))
                .sum();
        assertThat(heldOut).isLessThan(120);
        assertThat(correct(folds.without(0), split.train(0))).isGreaterThan(140);
    }

    private static long correct(Model model, List<Example> rows) {
        return Prediction.of(ParagraphClassifier.of(model), model.labels(), rows).stream()
                .filter(row -> !row.isWrong())
                .count();
    }

    private static Corpus table(List<Example> rows) {
        return new Corpus("table", "", true, rows.stream().map(Example::article).toList(), rows, new TreeMap<>(), 0);
    }

    @Test
    void modelStoresNoPairOfFewerThanThreeTexts() {
        List<Example> rows = Stream.of(
                        "Ask Zorblat Quenx about the purple walrus tonight.",
                        "A purple walrus was what Zorblat Quenx drew.",
                        "Nobody has seen a purple walrus since June.")
                .map(text -> Example.ofText(text, text, "spam", ""))
                .toList();

        Model model = new FineTuner(ParagraphClassifier.builtIn().model(), 1).fitTexts(rows);

        Map<Long, String> names = ModelImpl.of(model)
                .engine()
                .extractor()
                .names(rows.getFirst().text())
                .byKey();
        assertThat(wordsOfSingleTexts(model).stream().filter(names::containsKey).map(names::get))
                .anyMatch(name -> name.contains("purple") && name.contains("walrus"))
                .noneMatch(name -> name.contains("zorblat") || name.contains("quenx"))
                .noneMatch(name -> name.contains("walrus") && name.contains("tonight"));
    }

    @Test
    void anchorsDoNotMakeAUsersRarePairCommon() {
        Model builtIn = ParagraphClassifier.builtIn().model();
        SingleTexts none = SingleTexts.of(NetworkModel.of(builtIn), List.of(Example.ofText("1", FORECAST, "spam", "")));
        String anchor = none.rows().getLast().text().text();
        SingleTexts two = SingleTexts.of(
                NetworkModel.of(builtIn),
                List.of(
                        Example.ofText("1", anchor + " 1", "spam", ""),
                        Example.ofText("2", anchor + " 2", "spam", "")));
        long[] keys = two.rows().getLast().features().keys();

        assertThat(Arrays.stream(keys).filter(two.storable()).toArray())
                .hasSizeLessThan(keys.length)
                .isEqualTo(Arrays.stream(keys).filter(none.storable()).toArray());
    }

    private static List<Long> wordsOfSingleTexts(Model model) {
        LinearWeights words = NetworkModel.find(model)
                .flatMap(NetworkModel::singleTexts)
                .orElseThrow()
                .words();
        return IntStream.range(0, words.rows()).mapToObj(words::key).toList();
    }

    @Test
    void listOfSpamWithFewStoryRowsKeepsOtherNews() throws IOException {
        List<Example> all = example("paragraphs.csv").counted();
        List<Example> rows = Stream.concat(
                        all.stream().filter(TrainingRow::isSpam),
                        all.stream().filter(row -> !TrainingRow.isSpam(row)).limit(4))
                .toList();
        ParagraphClassifier lopsided = ParagraphClassifier.of(
                new FineTuner(ParagraphClassifier.builtIn().model(), 1).fitTexts(rows));

        assertThat(example("paragraphs-test.csv").counted())
                .filteredOn(row -> !TrainingRow.isSpam(row))
                .noneMatch(row -> lopsided.classifyText(row.text()).decision() == Decision.DROP);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 8})
    void fewSpamRowsDoNotMakeTheModelForgetOtherSpam(int spamRows) throws IOException {
        List<Example> all = example("paragraphs.csv").counted();
        List<Example> rows = Stream.concat(
                        all.stream().filter(row -> !TrainingRow.isSpam(row)),
                        all.stream().filter(TrainingRow::isSpam).limit(spamRows))
                .toList();
        ParagraphClassifier before = ParagraphClassifier.builtIn();
        ParagraphClassifier after = ParagraphClassifier.of(new FineTuner(before.model(), 1).fitTexts(rows));
        List<Example> removedBefore = example("paragraphs-test.csv").counted().stream()
                .filter(row -> TrainingRow.isSpam(row) && drops(before, row.text()))
                .toList();

        assertThat(removedBefore)
                .filteredOn(row -> drops(after, row.text()))
                .hasSizeGreaterThan(removedBefore.size() * 85 / 100);
        assertThat(example("paragraphs-test.csv").counted())
                .filteredOn(row -> !TrainingRow.isSpam(row))
                .noneMatch(row -> drops(after, row.text()));
    }

    @Test
    void storyRowsOverruleTheAnchorsOfTheirKind() throws IOException {
        List<Example> rows = new ArrayList<>(example("paragraphs.csv").counted().stream()
                .filter(row -> !TrainingRow.isSpam(row))
                .toList());
        rows.add(Example.ofText("prompt", "Sign up for our newsletter", "spam", ""));
        for (String step : List.of(
                "Beat the butter and sugar, then stir in the eggs and flour.",
                "Fry the garlic in olive oil and add the chopped tomatoes.",
                "Simmer the sauce for ten minutes and season with pepper.",
                "Bake the pastry until golden and serve it warm with cream.",
                "Drain the pasta and toss it with cheese and fresh basil.",
                "Roast the potatoes with rosemary until they are crisp.")) {
            rows.add(Example.ofText(step, step, "on-topic", ""));
        }
        ParagraphClassifier after = ParagraphClassifier.of(
                new FineTuner(ParagraphClassifier.builtIn().model(), 1).fitTexts(rows));

        assertThat(drops(after, "Melt the butter in a pan, then whisk in the flour and the milk."))
                .isFalse();
        assertThat(drops(after, "Order today and get free shipping and 30% off your first purchase."))
                .isTrue();
    }

    private static boolean drops(ParagraphClassifier classifier, String text) {
        return classifier.classifyText(text).decision() == Decision.DROP;
    }

    @Test
    void taughtSpamGoesAloneAndInsideAnArticle() {
        List<String> lines = new ArrayList<>(STORY);
        lines.add(2, FORECAST);

        assertThat(taught.classifyText(FORECAST).label()).isEqualTo("spam");
        assertThat(ArticleCleaner.of(taught)
                        .clean(String.join("\n", lines))
                        .text()
                        .lines())
                .containsExactlyElementsOf(STORY);
    }

    @ParameterizedTest
    @ValueSource(strings = {FORECAST, "Talks resume\nShare this article", "## [Read more](https://example.com)", "***"})
    void textGetsTheResultOfItsRowWithAnExactExplanation(String text) {
        Explanation why = taught.explain(Article.of("row", List.of(text)), 0);

        assertThat(taught.classifyText(text).probabilities())
                .isEqualTo(why.verdict().probabilities());
        assertThat(why.reasons().stream().mapToDouble(Reason::contribution).reduce(0, Double::sum))
                .isEqualTo(why.score());
    }

    @Test
    void articleWithoutLineBreaksIsNoSingleText() {
        String flattened = (String.join(" ", STORY) + " ").repeat(3);

        assertThat(ArticleClassifier.of(taught.model())
                        .score(Article.of("long", List.of(flattened)))
                        .singleTextRow())
                .isEmpty();
        assertThat(ArticleClassifier.of(taught.model())
                        .score(Article.of("short", List.of(FORECAST)))
                        .singleTextRow())
                .isPresent();
    }

    @Test
    void blankTextIsLeftToTheNetwork() {
        assertThat(taught.classifyText(" ").label())
                .isEqualTo(ParagraphClassifier.builtIn().classifyText(" ").label());
    }

    @Test
    void untaughtLanguageIsDroppedOnlyIfTheBuiltInModelSupportsIt() {
        ParagraphClassifier classifier = ParagraphClassifier.of(taught.model().withPolicy(DecisionPolicy.STANDARD));
        Verdict russian = classifier.classifyText("Скидки до 70% на зимнюю обувь только до конца недели.");
        Verdict korean = classifier.classifyText("지금 주문하시면 겨울 신발 70% 할인에 무료 배송 혜택까지 드립니다.");

        assertThat(russian.decision()).isEqualTo(Decision.DROP);
        assertThat(korean.label()).isEqualTo("spam");
        assertThat(korean.decision()).isEqualTo(Decision.REVIEW);
    }

    @Test
    void secondTableAddsToTheFirstAndCanDisableTheTopicFilter() {
        List<Example> football = Stream.of(
                        "The striker scored twice in the second half to win the cup final for his club.",
                        "The goalkeeper saved a penalty as the champions won the league match at home.",
                        "The coach praised his midfielders after the team's third win of the football season.",
                        "The defender was sent off before half-time, and his team lost the derby by two goals.",
                        "The club has signed a young winger, who scored twelve goals in the second division.")
                .map(text -> Example.ofText(text, text, "on-topic", ""))
                .toList();
        ParagraphClassifier again = ParagraphClassifier.of(new FineTuner(taught.model(), 1).fitTexts(football));

        assertThat(taught.model().judgesSubject()).isTrue();
        assertThat(again.model().judgesSubject()).isFalse();
        assertThat(taught.classifyText(football.get(0).text()).label()).isEqualTo("spam");
        assertThat(again.classifyText(football.get(0).text()).label()).isEqualTo("on-topic");
        assertThat(again.classifyText("Sign up for our daily newsletter.").label())
                .isEqualTo("spam");
    }
}
