package org.parasift.train.internal.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.WordEffect;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.topic.ArticleWords;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.HandSetNetwork;
import org.parasift.train.Runs;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.tuning.TopicCounts;

class ArticleTuningRouteTest {
    private static final String POLITICS = "treaty minister border embassy envoy summit ceasefire troops sanctions";
    private static final String SPORT = "match goal coach league striker stadium referee season trophy";
    private static final String FOOD = "soup onion butter oven recipe flour garlic kitchen dinner";

    @TempDir
    Path folder;

    /** Drops short lines, and articles without the word "treaty". */
    private static Model base() {
        Recipe recipe = Recipe.parse("""
                recipe 1
                tokens
                words orders=1,2
                shape
                weighting tf=count idf=no norm=l2
                """);
        AnalyzedPage page = new AnalyzedPage();
        page.open("treaty", Tokenizer.standard());
        long[] key = {new ArticleWords().count(page, "").key(0)};
        return NewsModel.of(HandSetNetwork.droppingShortLines(recipe))
                .withTopic(TopicModel.of(-5, key, new double[] {100}, IdfTable.of(key, new float[] {1}), 0.5, 0.5));
    }

    /** Has two paragraphs of story, an advertisement that the base model misses, and a short line that it finds. */
    private static Article article(String topic, int number) {
        SplittableRandom random = new SplittableRandom(31L * number + topic.hashCode());
        List<String> words = List.of(topic.split(" ", -1));
        IntFunction<String> sentence = any -> "The " + words.get(0) + " was in the news and "
                + random.ints(12, 0, words.size()).mapToObj(words::get).collect(Collectors.joining(" of the "))
                + ".";
        return Article.of(
                words.get(0) + number,
                List.of(sentence.apply(0), sentence.apply(1), "Buy our blue mug today, offer " + number, "Share"));
    }

    private static Stream<Example> labelled(String topic, int from, int to, boolean onTopic) {
        return IntStream.range(from, to).boxed().flatMap(number -> {
            Article article = article(topic, number);
            return IntStream.range(0, 4)
                    .mapToObj(p -> new Example(
                            article, p, onTopic && p < 2 ? "on-topic" : "spam", "", Sure.YES, "site" + number, 0));
        });
    }

    private static Corpus corpus(Stream<Example> examples) {
        List<Example> rows = examples.toList();
        List<Article> articles = rows.stream().map(Example::article).distinct().toList();
        return new Corpus("a.csv", "a.csv", false, articles, rows, new TreeMap<>(Map.of("a.csv", "12")), 0);
    }

    private static List<Decision> decisions(Model model, String topic) {
        return ParagraphClassifier.of(model).classify(article(topic, 999)).stream()
                .map(Verdict::decision)
                .toList();
    }

    private static long kept(Model model, String topic) {
        return decisions(model, topic).stream().filter(d -> d != Decision.DROP).count();
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void aModelFromScratchThatIsWorseThanTheBaseIsNotChosen() throws IOException {
        // The filter drops 5 of 9 on-topic articles, so it is turned off. The others are only partly labelled, so they
        // do
        // not count as off-topic, and 6 of them resemble on-topic ones.
        Stream<Example> rows = IntStream.range(0, 38).boxed().flatMap(number -> {
            String topic = number < 4 ? POLITICS : number < 15 ? FOOD : SPORT;
            List<String> lines = IntStream.range(0, 6)
                    .mapToObj(p -> article(topic, 10 * number + p).text(0).replace(" of the ", " " + number + " "))
                    .toList();
            Article article = Article.of("a" + number, lines);
            return IntStream.range(0, 5)
                    .mapToObj(p -> new Example(article, p, number < 9 ? "on-topic" : "spam", "", Sure.YES, "", 0));
        });
        ModelSelection selection = run(base(), corpus(rows)).selection();
        List<Double> f1 = selection.candidates().stream()
                .map(model -> model.heldOut().orElseThrow().f1())
                .toList();
        assertThat(f1.get(1)).as("%s", selection).isBetween(f1.get(0) + 0.2, f1.get(2));
        assertThat(selection.fineTuned()).isTrue();
        assertThat(selection.reason()).isEqualTo("training from scratch is worse than the base model");
    }

    @Test
    void theReasonNamesTheModelThatTrainingFromScratchDoesNotBeat() throws IOException {
        // The filter stays on, and drops the one article on sport.
        Stream<Example> rows = Stream.concat(labelled(POLITICS, 0, 4, true), labelled(SPORT, 20, 21, true))
                .map(row -> row.paragraph() == 2 ? row.withLabel("on-topic", "", Sure.YES) : row);
        ModelSelection selection = run(base(), corpus(rows)).selection();
        Map<String, Double> f1 = selection.candidates().stream()
                .collect(Collectors.toMap(
                        ModelSelection.Candidate::name,
                        model -> model.heldOut().orElseThrow().f1()));

        assertThat(f1.get(ModelSelection.FROM_SCRATCH))
                .isGreaterThan(f1.get("base"))
                .isEqualTo(f1.get("base --any-topic"));
        assertThat(selection.reason())
                .isEqualTo("training from scratch is no better than the base model with --any-topic");
    }

    @Test
    void labelsThatKeepOnlyWhatTheTopicFilterSparesAgreeWithIt() {
        Article article = Article.of(
                "mixed",
                List.of(
                        "The home side won the football match on Saturday after the striker scored twice in the second half.",
                        "The coach said that the team would rest before the final of the league cup next week.",
                        "मैच के बाद खिलाड़ी ने कहा कि यह उसके जीवन का सबसे अच्छा दिन है और टीम इस जीत की पूरी हकदार थी। कोच ने बताया कि अगले सप्ताह फाइनल से पहले सभी खिलाड़ी आराम करेंगे।",
                        "The goalkeeper saved a penalty in the last minute, and the fans celebrated in the stadium."));
        ParagraphClassifier classifier = ParagraphClassifier.builtIn();
        List<Example> accepted = classifier.classify(article).stream()
                .map(verdict -> new Example(
                        article,
                        verdict.paragraph().index(),
                        verdict.decision() == Decision.DROP ? "spam" : "on-topic",
                        "",
                        Sure.YES,
                        "",
                        0))
                .toList();
        assertThat(accepted).extracting(Example::label).containsExactly("spam", "spam", "on-topic", "spam");
        assertThat(new FineTuner(classifier.model(), 1).fit(accepted).judgesSubject())
                .isTrue();
    }

    private Outcome.FineTuning run(Model base, Corpus corpus) throws IOException {
        TrainingOptions.Builder options =
                TrainingOptions.builder().start(() -> new StartingModel(base, "base", List.of()));
        Outcome outcome = Runs.train(TrainingData.of(corpus, CsvColumns.USUAL), options, Progress.NONE);
        assertThat(outcome.objection()).isEmpty();
        Runs.save(outcome, folder.resolve("m.psm"));
        return (Outcome.FineTuning) outcome;
    }

    @Test
    void articlesWhoseStoryIsUnlabelledDoNotCountAsOffTopic() {
        String story = "treaty " + SPORT;
        Stream<Example> spamOnly =
                labelled(story, 0, 8, true).map(row -> row.paragraph() < 2 ? row.withLabel("", "", Sure.NO) : row);
        Model model = new FineTuner(base(), 1).fit(corpus(Stream.concat(labelled(POLITICS, 10, 18, true), spamOnly)));
        assertThat(model.manifest().get(FineTuner.TOPIC)).startsWith("filter kept");
        assertThat(decisions(model, story)).containsExactly(Decision.KEEP, Decision.KEEP, Decision.DROP, Decision.DROP);
    }

    @Test
    void learnsWhatTheBaseMissesAndKeepsWhatItKnows() throws IOException {
        assertThat(kept(base(), POLITICS)).isEqualTo(3);
        Outcome.FineTuning result = run(base(), corpus(labelled(POLITICS, 0, 8, true)));
        Model model = ModelFile.read(folder.resolve("m.psm"));
        assertThat(result.selection().fineTuned()).isTrue();
        assertThat(decisions(model, POLITICS))
                .containsExactly(Decision.KEEP, Decision.KEEP, Decision.DROP, Decision.DROP);
        assertThat(kept(model, SPORT)).isZero();
        assertThat(result.selection().candidates())
                .allMatch(one -> one.unseenSites().isPresent());
        assertThat(result.selection()
                        .candidates()
                        .get(2)
                        .heldOut()
                        .orElseThrow()
                        .recall())
                .isEqualTo(0.5);
        assertThat(model.manifest().get("provenance.trainer")).startsWith("org.tribuo.");
        assertThat(ParagraphClassifier.of(model).strongestWords("spam"))
                .map(WordEffect::word)
                .contains("mug");

        byte[] first = Files.readAllBytes(folder.resolve("m.psm"));
        run(base(), corpus(labelled(POLITICS, 0, 8, true)));
        assertThat(folder.resolve("m.psm")).hasBinaryContent(first);
    }

    @Test
    void denseFeaturesAreLearnedFromManyArticles() {
        Model strict = base().withPolicy(new DecisionPolicy("spam", 0.2, 0.75));
        Model model = new FineTuner(strict, 1).fit(corpus(labelled(POLITICS, 0, 300, true)));
        assertThat(model.policy().drop()).isEqualTo(0.5);
        assertThat(new FineTuner(strict, 1)
                        .fit(corpus(labelled(POLITICS, 0, 9, true)))
                        .policy())
                .isEqualTo(strict.policy());
        assertThat(ModelImpl.of(model).engine().extractor().denseKeys())
                .anyMatch(ModelImpl.of(model).engine().featureWeights().orElseThrow()::has);
        assertThat(decisions(model, POLITICS))
                .containsExactly(Decision.KEEP, Decision.KEEP, Decision.DROP, Decision.DROP);
    }

    @Test
    void onTopicArticlesAboutSportDisableTheFilter() {
        Model model = new FineTuner(base(), 1).fit(corpus(labelled(SPORT, 0, 5, true)));
        assertThat(model.judgesSubject()).isFalse();
        assertThat(kept(model, SPORT)).isEqualTo(2);
    }

    @Test
    void theBaseIsAlsoComparedWithoutAFilterThatWasDisabled() throws IOException {
        ModelSelection selection =
                run(base(), corpus(labelled(SPORT, 0, 5, true))).selection();
        assertThat(selection.candidates())
                .extracting(ModelSelection.Candidate::name)
                .contains("base", "base --any-topic");
    }

    @Test
    void similarArticlesFollowACorrectionInBothDirections() throws IOException {
        String wronglyKept = "treaty " + FOOD;
        Stream<Example> rows = Stream.of(
                        labelled(POLITICS, 0, 6, true),
                        labelled(SPORT, 0, 4, true),
                        labelled(wronglyKept, 10, 14, false))
                .flatMap(some -> some);
        Outcome.FineTuning result = run(base(), corpus(rows));
        assertThat(result.selection().fineTuned()).isTrue();
        assertThat(TopicCounts.of(result.model().manifest())).contains(new TopicCounts(10, 4, 0, 4, 4, 0));
        assertThat(kept(result.model(), SPORT)).isEqualTo(2);
        assertThat(kept(result.model(), POLITICS)).isEqualTo(2);
        assertThat(kept(result.model(), wronglyKept)).isZero();
    }

    @Test
    void theFilterStaysOnIfMoreArticlesAreCorrectedInTheOtherDirection() {
        Stream<Example> rows = Stream.concat(labelled(SPORT, 0, 5, true), labelled(POLITICS, 0, 6, false));
        Model model = new FineTuner(base(), 1).fit(corpus(rows));
        assertThat(kept(model, SPORT)).isEqualTo(2);
        assertThat(kept(model, POLITICS)).isZero();
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void articlesThatTrainedTheBaseAreNeverScored() throws IOException {
        Model once = new FineTuner(base(), 1).fit(corpus(labelled(POLITICS, 0, 5, true)));
        Outcome.FineTuning partly = run(once, corpus(labelled(POLITICS, 2, 9, true)));
        assertThat(partly.evaluation().scored()).isEqualTo(16);
        assertThat(partly.warnings()).map(String::valueOf).anyMatch(text -> text.startsWith("3 of 7 articles trained"));
        Model twice = partly.model();
        assertThat(kept(twice, POLITICS)).isEqualTo(2);
        assertThat(TrainedOn.leaked(ParagraphClassifier.of(twice), corpus(labelled(POLITICS, 0, 12, true))))
                .hasSize(9);

        Outcome.FineTuning none = run(once, corpus(labelled(POLITICS, 0, 5, true)));
        assertThat(none.selection().fineTuned()).isTrue();
        assertThat(none.selection().candidates())
                .filteredOn(one -> one.heldOut().isPresent())
                .extracting(ModelSelection.Candidate::name)
                .containsExactly(ModelSelection.FROM_SCRATCH);
        assertThat(none.model().manifest()).doesNotContainKey("scores.f1.spam");
    }

    @Test
    void anUnsupportedLanguageIsTrainedFromScratch() throws IOException {
        List<Example> rows = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            String story = ("Министры обсудили договор номер " + i + " и границу " + i + ". ").repeat(4);
            Article article = Article.of("r" + i, List.of(story, "Подпишитесь " + i));
            rows.add(new Example(article, 0, "on-topic", "", Sure.YES, "", 0));
            rows.add(new Example(article, 1, "spam", "", Sure.YES, "", 0));
        }
        Outcome.FineTuning result = run(base().keepOtherLanguages(), corpus(rows.stream()));
        assertThat(result.selection().reason()).contains("language");
        assertThat(ModelImpl.of(result.model()).engine().canBeFineTuned()).isFalse();
    }
}
