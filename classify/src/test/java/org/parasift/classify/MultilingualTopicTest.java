package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.classifier.ArticleScoring;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.FoldedSubwords;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.topic.ArticleWords;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.token.Tokenizer;

/** Uses a word model that knows "cricket" and a subword model that knows five words, so that each test controls both. */
class MultilingualTopicTest {
    private static final String ENGLISH = """
            The two sides met in the capital on Monday after weeks of delay, officials said.
            They agreed to meet again next month, according to a statement from both sides.
            """;
    private static final String RUSSIAN = """
            Стороны встретились в столице в понедельник после нескольких недель задержки, и это был первый такой день.
            Они договорились о новой встрече, но не сказали, что будет после нее и как это повлияет на их планы.
            """;
    private static final String BULGARIAN = """
            Двете страни се срещнаха в столицата в понеделник след седмици на отлагане, като това е първата им среща.
            Те се договориха да се видят отново, но не казаха какво ще стане след това и как ще се отрази на плановете.
            """;
    private static final ModelImpl MODEL =
            NewsModel.of(ParagraphClassifier.builtIn().model()).withTopic(topicModel());
    private static final ParagraphClassifier CLASSIFIER = ParagraphClassifier.of(MODEL);

    private static TopicModel topicModel() {
        AnalyzedPage page = new AnalyzedPage();
        page.open("cricket", Tokenizer.standard());
        long[] keys = {new ArticleWords().count(page, "").key(0)};
        VectorTable table = VectorTable.of(
                List.of("embargo", "wicket", "крикет", "эмбарго", "newsletter"),
                Collections.nCopies(5, new float[] {1}));
        FoldedSubwords subwords = FoldedSubwords.of(table, new float[] {1, 1, 1, 1, 1}, new float[] {2, -8, -8, 8, -8});
        return TopicModel.of(0, keys, new double[] {-30}, IdfTable.of(keys, new float[] {1}), 0.25, 0.6)
                .withSubwords(subwords, "en", Map.of("ru", 1.0))
                .named("trade");
    }

    private static Article article(String text) {
        return ParagraphSplitter.split("", text);
    }

    private static ArticleScoring scoring(ParagraphClassifier classifier, String title, String text) {
        return classifier.delegate().score(ArticleContext.of(article(text)).withTitle(() -> title));
    }

    private static Topic topic(String title, String text) {
        return scoring(CLASSIFIER, title, text).topic().orElseThrow();
    }

    private static double logit(Topic topic) {
        double probability = topic.probability().orElseThrow();
        return Math.log(probability / (1 - probability));
    }

    @Test
    void anArticleIsDroppedOnlyIfBothModelsAgree() {
        assertThat(topic("cricket wicket", ENGLISH).status()).isEqualTo(Topic.Status.OFF_TOPIC);
        assertThat(topic("cricket embargo", ENGLISH).status()).isNotEqualTo(Topic.Status.OFF_TOPIC);
        assertThat(topic("cricket", ENGLISH).status()).isEqualTo(Topic.Status.REVIEW);
        assertThat(topic("wicket", ENGLISH).status()).isEqualTo(Topic.Status.REVIEW);
    }

    @Test
    void boilerplateIsNoEvidence() {
        String page = ENGLISH + "Sign up for our cricket newsletter\n";
        assertThat(CLASSIFIER.classify(article(page)).get(2).decision()).isEqualTo(Decision.DROP);
        assertThat(topic("", page)).isEqualTo(topic("", ENGLISH));
    }

    @Test
    void supportedLanguagesAreFilteredWithAMargin() {
        assertThat(logit(topic("крикет", RUSSIAN))).isCloseTo(1 - 8 * Math.sqrt(2.0 / 5), within(1e-4));
        ArticleCleaner cleaner = ArticleCleaner.of(CLASSIFIER);
        CleanedArticle dropped = cleaner.withTitle("крикет").clean(RUSSIAN);
        assertThat(dropped.outcome()).isEqualTo(Outcome.EMPTIED);
        assertThat(dropped.verdicts()).allMatch(verdict -> verdict.basis() == Basis.SUBJECT);
        assertThat(scoring(CLASSIFIER, "крикет", RUSSIAN).explanation(0).output())
                .isEqualTo(UnitScorer.TOPIC);
        assertThat(cleaner.withTitle("эмбарго").clean(RUSSIAN).text()).isEqualTo(RUSSIAN);
        assertThat(cleaner.withTitle("крикет").anyTopic().clean(RUSSIAN).text()).isEqualTo(RUSSIAN);
    }

    @Test
    void otherLanguagesAndShortTextsAreNotChecked() {
        assertThat(topic("крикет", BULGARIAN)).isEqualTo(Topic.NOT_CHECKED);
        assertThat(topic("", "Сборная выиграла турнир, и крикет снова в моде.")).isEqualTo(Topic.NOT_CHECKED);
        assertThat(scoring(CLASSIFIER, "крикет", BULGARIAN).topicReasons()).isEmpty();
    }

    @Test
    void persianScoresTheSameWithArabicLetters() {
        String persian = """
                دو طرف روز دوشنبه پس از چند هفته تاخیر در پایتخت با یکدیگر دیدار کردند و این نخستین دیدار آنها بود.
                آنها توافق کردند که ماه آینده دوباره درباره تحریم گفتگو کنند، اما نگفتند که پس از آن چه خواهد شد.
                """;
        String arabicLetters = persian.replace('\u06CC', '\u064A').replace('\u06A9', '\u0643');
        VectorTable table = VectorTable.of(List.of("تحریم"), List.of(new float[] {1}));
        FoldedSubwords subwords = FoldedSubwords.of(table, new float[] {1}, new float[] {8});
        ParagraphClassifier classifier = ParagraphClassifier.of(
                NewsModel.of(MODEL).withTopic(topicModel().withSubwords(subwords, "en", Map.of("fa", 0.0))));

        Topic usual = classifier.topic(article(persian)).orElseThrow();
        assertThat(usual.status()).isEqualTo(Topic.Status.ON_TOPIC);
        assertThat(classifier.topic(article(arabicLetters))).contains(usual);
        assertThat(scoring(classifier, "", arabicLetters).topicReasons())
                .extracting(Reason::feature)
                .containsExactly("word:تحریم");
    }

    @Test
    void wordsAddUpToTheLogOdds() {
        for (String title : List.of("Cricket wicket", "Cricket embargo", "Cricket, cricket and a wicket embargo")) {
            assertThat(scoring(CLASSIFIER, title, ENGLISH).topicReasons().stream()
                            .mapToDouble(Reason::contribution)
                            .sum())
                    .isCloseTo(logit(topic(title, ENGLISH)), within(1e-5));
        }
        assertThat(scoring(CLASSIFIER, "Крикет", RUSSIAN).topicReasons())
                .extracting(Reason::feature)
                .containsExactly("word:крикет", "bias");
    }

    @Test
    void theModelFileKeepsNameSubwordsAndLanguages() {
        byte[] bytes = ModelSections.bytes(MODEL);
        ModelImpl read = ModelImpl.of(ModelSections.parse(bytes));
        assertThat(ByteBuffer.wrap(bytes).getInt(8)).isEqualTo(12);
        assertThat(NewsModel.topicOf(read).orElseThrow().name()).isEqualTo("trade");
        assertThat(NewsModel.topicOf(read).orElseThrow().languages()).containsExactly("en", "ru");
        assertThat(scoring(ParagraphClassifier.of(read), "крикет", RUSSIAN).topic())
                .contains(topic("крикет", RUSSIAN));
        assertThat(ModelSections.bytes(read)).isEqualTo(bytes);
    }
}
