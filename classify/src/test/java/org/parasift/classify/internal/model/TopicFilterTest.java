package org.parasift.classify.internal.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.Explanation;
import org.parasift.classify.Model;
import org.parasift.classify.Outcome;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.topic.ArticleWords;
import org.parasift.text.ParagraphSplitter;
import org.parasift.token.Tokenizer;

/** Uses a topic model that knows two words, so that each test controls the topic. */
class TopicFilterTest {
    private static final String STORY = """
            The two sides met in the capital on Monday after weeks of delay, officials said.
            They agreed to meet again next month, according to a statement from both sides.
            """;
    private static final ModelImpl MODEL =
            NewsModel.of(ParagraphClassifier.builtIn().model()).withTopic(twoWords());

    private final ArticleCleaner cleaner = ArticleCleaner.of(ParagraphClassifier.of(MODEL));

    private static TopicModel twoWords() {
        long[] keys = Stream.of("sanctions", "cricket")
                .mapToLong(word -> {
                    AnalyzedPage page = new AnalyzedPage();
                    page.open(word, Tokenizer.standard());
                    return new ArticleWords().count(page, "").key(0);
                })
                .toArray();
        return TopicModel.of(-1, keys, new double[] {6, -6}, IdfTable.of(keys, new float[] {1, 1}), 0.1, 0.5);
    }

    private static Topic.Status status(CleanedArticle result) {
        return result.topic().orElseThrow().status();
    }

    @Test
    void theTitleDecidesTheTopic() {
        CleanedArticle kept = cleaner.withTitle("Talks on sanctions").clean(STORY);
        assertThat(status(kept)).isEqualTo(Topic.Status.ON_TOPIC);
        assertThat(kept.verdicts()).allMatch(verdict -> verdict.decision() == Decision.KEEP);

        CleanedArticle dropped = cleaner.withTitle("Talks on cricket").clean(STORY);
        assertThat(status(dropped)).isEqualTo(Topic.Status.OFF_TOPIC);
        assertThat(dropped.outcome()).isEqualTo(Outcome.EMPTIED);
        assertThat(dropped.verdicts()).allMatch(verdict -> verdict.basis() == Basis.SUBJECT);
    }

    @Test
    void anUncertainArticleIsKeptAndMarkedForReview() {
        CleanedArticle result = cleaner.clean(STORY);
        assertThat(status(result)).isEqualTo(Topic.Status.REVIEW);
        assertThat(result.topic().orElseThrow().probability().orElseThrow()).isCloseTo(0.2689, within(1e-4));
        assertThat(result.text()).isEqualTo(STORY);
        assertThat(result.verdicts()).allMatch(verdict -> verdict.decision() == Decision.REVIEW);
    }

    @Test
    void theThresholdMovesTheCut() {
        assertThat(cleaner.topicThreshold(0.26).clean(STORY).text()).isEqualTo(STORY);
        assertThat(cleaner.topicThreshold(0.27).clean(STORY).text()).isBlank();
        assertThat(cleaner.topicThreshold(1).withTitle("sanctions").clean(STORY).text())
                .isBlank();
        assertThat(cleaner.topicThreshold(0).withTitle("cricket").clean(STORY).text())
                .isEqualTo(STORY);
        assertThatThrownBy(() -> cleaner.topicThreshold(1.5)).hasMessageContaining("1.5");
    }

    @Test
    void withoutTheFilterTheTopicIsStillReported() {
        CleanedArticle result = cleaner.withTitle("cricket").anyTopic().clean(STORY);
        assertThat(status(result)).isEqualTo(Topic.Status.OFF_TOPIC);
        assertThat(result.text()).isEqualTo(STORY);
        assertThat(cleaner.anyTopic().clean(STORY).verdicts()).allMatch(verdict -> verdict.decision() == Decision.KEEP);
    }

    @Test
    void otherLanguagesAreNotChecked() {
        String russian =
                "Министры иностранных дел встретились в понедельник в столице после нескольких недель задержки.";
        CleanedArticle result = cleaner.withTitle("cricket").clean(russian);
        assertThat(result.topic()).contains(Topic.NOT_CHECKED);
        assertThat(result.text()).isEqualTo(russian);
    }

    @Test
    void reasonsAddUpToTheTopicScore() {
        Explanation why = ParagraphClassifier.of(MODEL)
                .explain(ArticleContext.of(ParagraphSplitter.split("", STORY)).withTitle(() -> "cricket"))
                .get(0);
        assertThat(why.output()).isEqualTo(UnitScorer.TOPIC);
        assertThat(why.reasons().stream().mapToDouble(Reason::contribution).sum())
                .isCloseTo(why.score(), within(1e-9));
    }

    @Test
    void theModelFileKeepsThresholdAndFilter() {
        byte[] bytes =
                ModelSections.bytes(NewsModel.withTopicThreshold(MODEL, 0.3).anySubject());
        Model read = ModelSections.parse(bytes);
        assertThat(ByteBuffer.wrap(bytes).getInt(8)).isEqualTo(12);
        assertThat(read.judgesSubject()).isFalse();
        assertThat(NewsModel.topicOf(read).orElseThrow().threshold()).isEqualTo(0.3);
        assertThat(ModelSections.bytes(read)).isEqualTo(bytes);
    }
}
