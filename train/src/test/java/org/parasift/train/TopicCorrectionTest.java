package org.parasift.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.tuning.TopicCounts;
import org.parasift.train.internal.tuning.TopicSetting;

/** The built-in filter is sure of all these articles, so each correction has to overrule it. */
class TopicCorrectionTest {
    private static final Model BUILT_IN = ParagraphClassifier.builtIn().model();

    private static final String SANCTIONS = """
            The European Union imposed new sanctions on Russia on Monday, after its troops had crossed the border of Ukraine.
            Foreign ministers said that the embargo would remain until Moscow agreed to a ceasefire and withdrew its forces.
            The Kremlin summoned three ambassadors, and warned NATO against sending further missiles to the government in Kyiv.""";

    private static final String STRAIT = """
            China sent warships and fighter jets around Taiwan on Friday, in its largest military drills since the summer.
            Washington urged Beijing to show restraint, and the Japanese defence ministry said that it was tracking the fleet.""";

    private static final String GERMAN = """
            Die Außenminister der NATO haben am Montag in Brüssel über neue Sanktionen gegen Russland und den Krieg beraten.
            Moskau drohte mit Vergeltung und bestellte den deutschen Botschafter ein, während die Armee weitere Raketen abfeuerte.""";

    private static final List<String> PASTIMES = List.of("""
            The striker scored twice in the second half as United beat City 3-1 in the league on Saturday afternoon.
            The coach praised his goalkeeper, who saved a penalty in the last minute of the match.
            The club now leads the table by four points, and plays the cup final at home next week.""", """
            Melt the butter in a large pan, add the onions and garlic, and cook them until they are soft.
            Stir in the cream and the cheese, season the sauce with pepper, and serve it with fresh pasta.""", """
            The singer will release her fourth album in May, and has announced a summer tour with her band.
            Fans heard two of the new songs at a concert last night, where she also played the guitar.""", """
            The comedy follows two sisters who inherit a bakery, and its actors clearly enjoyed making the film.
            The director keeps the jokes coming, but the movie's last scenes will bore most of the audience.""", """
            The champion won the tennis final in straight sets, and served eleven aces in the tournament's last game.
            Her opponent, who had an injured ankle, said that she hoped to play again next season.""");

    private static final String FOOTBALL = PASTIMES.get(0);

    private static TrainingResult train(Model base, List<String> relevant, List<String> offTopic) {
        List<String> labels = new ArrayList<>(Collections.nCopies(relevant.size(), "on-topic"));
        labels.addAll(Collections.nCopies(offTopic.size(), "off-topic"));
        return Training.of(Stream.concat(relevant.stream(), offTopic.stream()).toList(), labels)
                .startFrom(base)
                .run();
    }

    private static Model corrected(Model base, List<String> relevant, List<String> offTopic) {
        return train(base, relevant, offTopic).model();
    }

    private static String cleaned(Model model, String text, String title) {
        return ArticleCleaner.of(ParagraphClassifier.of(model))
                .clean(ArticleContext.of(ParagraphSplitter.split("a", text)).withTitle(() -> title))
                .text()
                .strip();
    }

    private static String cleaned(Model model, String text) {
        return cleaned(model, text, "");
    }

    private static double probability(Model model, String text) {
        Topic topic = ArticleCleaner.of(ParagraphClassifier.of(model))
                .clean(text)
                .topic()
                .orElseThrow();
        return topic.probability().orElseThrow();
    }

    private static byte[] bytes(Model model) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ModelFile.write(model, out);
        return out.toByteArray();
    }

    private static List<Example> rows(String text, String label, String kind) {
        Article article = ParagraphSplitter.split(text.substring(0, 20), text);
        return article.paragraphs().stream()
                .map(paragraph -> new Example(article, paragraph.index(), label, kind, Sure.YES, "", 0))
                .toList();
    }

    private static Corpus corpus(List<Example> rows) {
        List<Article> articles = rows.stream().map(Example::article).distinct().toList();
        return new Corpus("a.csv", "a.csv", false, articles, rows, new TreeMap<>(), 0);
    }

    @Test
    void storedCorrectionsHoldInBothDirectionsWithAnyTitleAndThreshold() throws IOException {
        Model trained = corrected(BUILT_IN, List.of(FOOTBALL), List.of(SANCTIONS, GERMAN));
        Model model = ModelFile.read(new ByteArrayInputStream(bytes(trained)));
        assertThat(bytes(model)).isEqualTo(bytes(trained));
        assertThat(ModelImpl.of(model).engine().formatVersion()).isEqualTo(12);
        ModelImpl own = ModelImpl.of(model);
        for (Model variant : List.of(
                own,
                NewsModel.withTopicThreshold(own, 0.9),
                NewsModel.withTopicThreshold(own, 0.001),
                FeatureWeights.of(own).compact(10))) {
            for (String title : List.of("", "War and sanctions", "Cup final")) {
                assertThat(cleaned(variant, FOOTBALL, title)).isEqualTo(FOOTBALL);
                assertThat(cleaned(variant, SANCTIONS + "\nSign up for our newsletter", title))
                        .isEmpty();
                assertThat(cleaned(variant, GERMAN, title)).isEmpty();
            }
        }
        assertThat(cleaned(model, STRAIT)).isEqualTo(STRAIT);
        assertThat(cleaned(model, PASTIMES.get(1))).isEmpty();
        assertThat(cleaned(model.anySubject(), SANCTIONS)).isEqualTo(SANCTIONS);
    }

    @Test
    void oneRelevantArticleRaisesSimilarOnesAndNeverTurnsTheFilterOff() {
        String similar = """
                A late penalty gave the home club a win in the league on Sunday, after their striker had hit the post.
                The coach said that his goalkeeper would be fit for the cup match next week.""";
        Model model = corrected(BUILT_IN, List.of(FOOTBALL), List.of());
        assertThat(model.judgesSubject()).isTrue();
        assertThat(probability(model, similar)).isGreaterThan(2 * probability(BUILT_IN, similar));
        assertThat(cleaned(model, PASTIMES.get(1))).isEmpty();
    }

    @Test
    void laterCorrectionsKeepEarlierOnesUnlessTheyReverseThem() {
        Model first = corrected(BUILT_IN, List.of(FOOTBALL), List.of(SANCTIONS));
        Model second = corrected(first, List.of(SANCTIONS), List.of(STRAIT));
        Model third = new FineTuner(second, 1).fit(corpus(rows(GERMAN, "on-topic", "")));
        assertThat(cleaned(third, FOOTBALL)).isEqualTo(FOOTBALL);
        assertThat(cleaned(third, SANCTIONS)).isEqualTo(SANCTIONS);
        assertThat(cleaned(third, STRAIT)).isEmpty();
    }

    @Test
    void anotherTopicModelDiscardsTheCorrection() {
        Model model = corrected(BUILT_IN, List.of(), List.of(SANCTIONS));
        Model replaced =
                NewsModel.of(model).withTopic(NewsModel.topicOf(BUILT_IN).orElseThrow());
        assertThat(cleaned(replaced, SANCTIONS)).isEqualTo(SANCTIONS);
    }

    @Test
    void labelsThatTheFilterFollowsAddNothingToTheModel() {
        Model model = corrected(BUILT_IN, List.of(SANCTIONS), List.of(PASTIMES.get(1)));
        assertThat(TopicSetting.correction(model).isEmpty()).isTrue();
        assertThat(TopicSetting.describe(model))
                .containsExactly("filter kept; it agrees with 2 of 2 labelled articles");
    }

    @Test
    void theCountsAreHeldOut(@TempDir Path folder) throws IOException {
        TrainingResult result = train(BUILT_IN, List.of(FOOTBALL, STRAIT), List.of(SANCTIONS));
        assertThat(TopicCounts.of(result.model().manifest())).contains(new TopicCounts(2, 1, 1, 1, 1, 1));
        assertThat(result.toString())
                .contains(
                        "filter corrected for 2 of 3",
                        "relevant articles lost in cross-validation: 1 of 2 before, 1 after");
        result.save(folder.resolve("m.psm"));
        assertThat(folder.resolve("m.metrics.json")).content().contains("\"lostAfter\"");
    }

    @Test
    void theFilterIsTurnedOffIfMostRelevantArticlesAreOnOtherTopics() {
        assertThat(corrected(BUILT_IN, PASTIMES.subList(0, 4), List.of()).judgesSubject())
                .isTrue();
        TrainingResult result = train(BUILT_IN, PASTIMES, List.of());
        assertThat(result.model().judgesSubject()).isFalse();
        assertThat(result.toString())
                .contains("turned off, because 5 of your 5 relevant articles are not about geopolitics");
        assertThatThrownBy(() -> train(result.model(), List.of(), List.of(STRAIT)))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("no topic filter to correct");
    }

    @Test
    void oneArticleOfSpamParagraphsIsEnoughAndItsStoryIsNotLearnedAsBoilerplate() {
        Model model = Training.of(corpus(rows(SANCTIONS, "spam", ""))).run().model();
        assertThat(cleaned(model, SANCTIONS)).isEmpty();
        for (Model base : List.of(BUILT_IN, BUILT_IN.anySubject())) {
            Model tuned = new FineTuner(base, 1).fit(rows(SANCTIONS, "spam", "off-topic"));
            assertThat(tuned.manifest()).containsEntry("fineTuning.paragraphs", "0");
        }
    }

    @Test
    void aPageOfBoilerplateDoesNotCorrectTheFilter() {
        String menu = "Ukraine war\nMiddle East\nNATO\nSanctions\nSign up for our newsletter\nAll rights reserved";
        for (List<Example> page : List.of(rows(menu, "spam", ""), rows(SANCTIONS, "spam", "teaser"))) {
            assertThat(TopicSetting.correction(new FineTuner(BUILT_IN, 1).fit(page))
                            .isEmpty())
                    .isTrue();
        }
    }

    @Test
    void aTableOfArticlesLabelledSpamCorrectsTheFilterToo() {
        Model model = new FineTuner(BUILT_IN, 1)
                .fitTexts(List.of(
                        Example.ofText("1", SANCTIONS, "spam", ""), Example.ofText("2", FOOTBALL, "on-topic", "")));
        assertThat(cleaned(model, SANCTIONS)).isEmpty();
        assertThat(cleaned(model, FOOTBALL)).isEqualTo(FOOTBALL);
    }

    @Test
    void withoutAStartingModelATableOfOneLabelIsRefusedWithAdvice() {
        assertThatThrownBy(() ->
                        Training.of(List.of(SANCTIONS), List.of("off-topic")).run())
                .isInstanceOf(InputException.class)
                .hasMessageContaining("use Training.startFrom to correct the topic filter");
    }

    @Test
    void theLabelsMayHaveAnySpelling() {
        Model model = Training.of(List.of(FOOTBALL, SANCTIONS), List.of("On_Topic", "Off topic"))
                .startFrom(BUILT_IN)
                .run()
                .model();
        assertThat(cleaned(model, FOOTBALL)).isEqualTo(FOOTBALL);
        assertThat(cleaned(model, SANCTIONS)).isEmpty();
    }

    @Test
    void otherLabelsAreToldHowToCorrectTheFilter() {
        Training training = Training.of(List.of(FOOTBALL, SANCTIONS), List.of("relevant", "irrelevant"));
        assertThatThrownBy(() -> training.startFrom(BUILT_IN).run())
                .hasMessageContaining("to correct the topic filter, on-topic and off-topic");
    }
}
