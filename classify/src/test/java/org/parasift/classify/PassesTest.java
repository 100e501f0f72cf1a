package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.legacy.LanguageNeutralScorer;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.markup.PageBuilder;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.unit.ArticleSettings;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** The properties that hold for every kind of input, because all share one table and one order of passes. */
class PassesTest {
    private static final int CASE_FACTOR = Integer.getInteger("parasift.caseFactor", 1);

    private static final String ON_TOPIC = """
            The foreign ministers of the two countries signed a ceasefire on Monday, ending six weeks of border fighting.
            United Nations observers will monitor the withdrawal of the troops, the Security Council said.
            Sanctions on the military government will remain until prisoners are exchanged. Sign up for our newsletter.
            Share this article on Facebook
            """;

    private static final String OFF_TOPIC = """
            The Rovers beat United 3-2 on Saturday after the striker scored twice in the second half of the match.
            The coach said that the players deserved the trophy after a long season in the football league.
            Sign up for our newsletter
            """;

    private static final String OFF_TOPIC_SPANISH = """
            El delantero marcó dos goles en la segunda parte y el equipo ganó la final de la copa ante su afición en el estadio.
            El entrenador dijo que los jugadores merecían el trofeo después de una larga temporada en la liga de fútbol.
            """;

    private static final String ERROR = """
            404 Not Found
            The page you requested could not be found. Please check the URL or go back to the homepage.
            """;

    private static final List<BiFunction<ParagraphClassifier, ArticleInput, Object>> QUESTIONS = List.of(
            ParagraphClassifier::classify,
            ParagraphClassifier::explain,
            (classifier, input) -> classifier.delegate().score(input).topic(),
            (classifier, input) -> classifier.delegate().score(input).topicReasons(),
            ParagraphClassifier::classifyText,
            (classifier, input) -> ArticleCleaner.of(classifier).clean(input).removed());

    @Test
    void noResultDependsOnWhatTheThreadAnalyzedBefore() {
        List<WebPage> pages = new ArrayList<>();
        for (String text : List.of(ON_TOPIC, OFF_TOPIC, OFF_TOPIC_SPANISH, ERROR, "")) {
            pages.add(page(text, "article-body story"));
            pages.add(page(text, ""));
        }
        Model model = ParagraphClassifier.builtIn().model().withBuiltInMarkup();
        ParagraphClassifier shared = ParagraphClassifier.of(model);
        Map<List<Integer>, Object> expected = new HashMap<>();
        long seed = 11;
        Random random = new Random(seed);
        int input = 0;
        for (int step = 0; step < 60 * CASE_FACTOR; step++) {
            // Stay with an input for several steps, so that cached results are used.
            input = random.nextInt(4) == 0 ? random.nextInt(pages.size()) : input;
            WebPage page = pages.get(input);
            int options = random.nextInt(8);
            int question = random.nextInt(QUESTIONS.size());
            Object fresh = expected.computeIfAbsent(
                    List.of(input, options, question),
                    key -> ask(ParagraphClassifier.of(model), page, options, question));
            assertThat(ask(shared, page, options, question))
                    .as("seed %d, step %d", seed, step)
                    .isEqualTo(fresh);
        }
    }

    private static Object ask(ParagraphClassifier base, WebPage page, int options, int question) {
        ParagraphClassifier classifier = base;
        ArticleContext input = ArticleContext.of(page.article());
        if ((options & 1) != 0) {
            classifier = classifier.anyTopic();
        }
        if ((options & 2) != 0) {
            input = input.withTitle(() -> "Ceasefire talks at the United Nations");
        }
        if ((options & 4) != 0) {
            input = input.withPage(page);
        }
        return QUESTIONS.get(question).apply(classifier, input);
    }

    @Test
    void theTopicIsExplainedAlikeInEnglishOtherLanguagesAndPages() {
        ParagraphClassifier classifier = ParagraphClassifier.builtIn();
        WebPage page = page(OFF_TOPIC, "article-body story");
        List<Explanation> explanations = List.of(
                classifier.explain(ParagraphSplitter.split("a", OFF_TOPIC), 0),
                classifier.explain(ParagraphSplitter.split("b", OFF_TOPIC_SPANISH), 0),
                classifier.explain(page).get(0));
        assertThat(explanations).allSatisfy(why -> {
            assertThat(why.verdict().basis()).isEqualTo(Basis.SUBJECT);
            assertThat(why.verdict().decision()).isEqualTo(Decision.DROP);
            assertThat(why.reasons()).extracting(Reason::feature).containsExactly("bias", "topic");
        });
    }

    @Test
    void theTermsOfAnOffTopicScoreAddUpExactly() {
        Article article = ParagraphSplitter.split("a", OFF_TOPIC);
        for (int percent = 30; percent < 70; percent++) {
            Model model =
                    NewsModel.withTopicThreshold(ParagraphClassifier.builtIn().model(), percent / 100.0);
            Explanation why = ParagraphClassifier.of(model).explain(article, 0);
            assertThat(why.reasons()).extracting(Reason::feature).containsExactly("bias", "topic");
            assertThat(why.reasons().get(0).contribution()
                            + why.reasons().get(1).contribution())
                    .isEqualTo(why.score());
        }
    }

    @Test
    void theTopicChangesNoScoreOfAUnit() {
        Model model = ParagraphClassifier.builtIn().model();
        Article article = ParagraphSplitter.split("a", OFF_TOPIC);
        UnitTable filtered = ModelImpl.of(model).pipeline().analyzer().analyze(article, ArticleSettings.DEFAULT);
        Model withoutTopic = model.anySubject().keepUnrelated(); // that pass needs the topic too
        UnitTable unfiltered =
                ModelImpl.of(withoutTopic).pipeline().analyzer().analyze(article, ArticleSettings.DEFAULT);
        assertThat(filtered.topic().status()).isEqualTo(Topic.Status.OFF_TOPIC);
        assertThat(unfiltered.hasTopic()).as("the topic is computed on request").isFalse();
        assertThat(filtered.size()).isEqualTo(3);
        for (int i = 0; i < filtered.size(); i++) {
            assertThat(filtered.get(i).scores.values())
                    .containsExactly(unfiltered.get(i).scores.values());
        }
    }

    @Test
    void aShortArticleReleasesTheAnalysisOfALongerOne() {
        Analyzer analyzer = ModelImpl.of(StoredTrees.model()).pipeline().analyzer();
        Article spanish = ParagraphSplitter.split("a", OFF_TOPIC_SPANISH.repeat(2));
        Unit last = analyzer.analyze(spanish, ArticleSettings.DEFAULT).get(3);
        assertThat(last.scores.scorer()).isInstanceOf(LanguageNeutralScorer.class);
        analyzer.analyze("Read more", ArticleSettings.DEFAULT);
        assertThat(last.scores.scorer()).isInstanceOf(TextModelScorer.class);
        assertThat(last.prediction.scores()).isSameAs(last.scores);
    }

    /** Wraps each line in a paragraph element, inside containers with the given class names. */
    private static WebPage page(String text, String classNames) {
        PageBuilder builder = new PageBuilder();
        builder.open("div", classNames, true);
        int offset = 0;
        for (String line : text.lines().toList()) {
            builder.open("p", classNames, true);
            builder.text(line.length());
            offset += line.length() + 1;
            builder.endLine(offset);
            builder.close();
        }
        builder.close();
        return builder.build("page", text, PageMetadata.NONE, List.of(), "", "");
    }
}
