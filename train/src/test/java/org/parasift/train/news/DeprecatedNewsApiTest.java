package org.parasift.train.news;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.parasift.train.XGBoostAssumption.assumeXGBoost;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.features.FeatureRecipe;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.Fitter;
import org.parasift.train.fit.TooFewRowsException;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.fit.TreeSpec;

/** The news training classes of the first release still work, here on synthetic articles. */
@SuppressWarnings("deprecation") // the subject of this test
class DeprecatedNewsApiTest {
    private static final String ADVERT = "Subscribe to our newsletter";
    private static final NewsData DATA = data();

    /** The first release's default scores, with fewer trees and synthetic articles. */
    private static final NewsSettings SMALL = small(new TreeSpec(20, 3, 0.3, 0.8, 0.4, 2, 2), 200);

    @ParameterizedTest
    @EnumSource
    void everyTopicIsASubject(Topics topic) {
        RawArticle raw = new RawArticle(Article.of("a", List.of("Text.")), "", "", "", topic);
        assertThat(raw.subject().name()).isEqualTo(topic.name());
        assertThat(topic.text()).isEqualTo(raw.subject().text());
    }

    @Test
    void aCategoryHasATopic() {
        assertThat(Topics.of("middle_east")).isEqualTo(Topics.GEOPOLITICS);
        assertThat(Topics.of("sports")).isEqualTo(Topics.OTHER);
    }

    @Test
    void aSplicerMakesNewArticlesWithEachKindOfSpam() {
        Splicer splicer = new Splicer(DATA.raw(), DATA.raw(), List.of(), DATA.headlines(), 1);
        List<Example> rows = splicer.make(30);
        assertThat(rows.stream().filter(NewsData::isSpam).map(Example::kind).distinct())
                .containsExactlyInAnyOrder(Splicer.BLURB, Splicer.TEASER, Splicer.REPEAT);
        assertThat(splicer.make(30)).isNotEqualTo(rows);
        assertThatThrownBy(() -> new Splicer(List.of(), DATA.raw(), List.of(), DATA.headlines(), 1))
                .isInstanceOf(TooFewRowsException.class);
    }

    @Test
    void heldOutPredictionsGiveTheSameDecisionsAsCrossValidation() {
        NewsFolds folds = NewsFolds.bySite(DATA, 2, 1);
        HeldOut heldOut = HeldOut.fit(folds, DeprecatedNewsApiTest::linear, 1, step -> {});
        CrossValidation current = CrossValidation.fit(folds, DeprecatedNewsApiTest::linear, 1, step -> {});
        assertThat(heldOut.predictions()).hasSameSizeAs(DATA.labelled());
        assertThat(heldOut.where(NewsData::isSpam).predictions())
                .isEqualTo(current.where(NewsData::isSpam).predictions());
        Example row = DATA.labelled().get(0);
        assertThat(heldOut.classifierFor(row)).isSameAs(heldOut.classifiers().get(folds.foldOf(row)));
        assertThat(NewsDecisions.of(heldOut.anySubject())).isEqualTo(NewsDecisions.of(current));
    }

    @Test
    @Tag("slow")
    void groundworkTrainsAModel() {
        assumeXGBoost();
        Groundwork known = Groundwork.learn(DATA, SMALL, 1);
        assertFindsTheAdvert(NewsTrainer.fit(DATA, known, SMALL, 1));
    }

    @Test
    @Tag("slow")
    void aNewsRunTrainsAndScoresAModel() {
        assumeXGBoost();
        NewsRun.Result result = NewsRun.run(DATA, SMALL, 1, 2, step -> {});
        assertThat(result.heldOut()).hasSameSizeAs(DATA.labelled());
        assertThat(result.scores().label(NewsData.SPAM).f1()).isGreaterThan(0.9);
        assertFindsTheAdvert(result.model());
    }

    private static void assertFindsTheAdvert(Model model) {
        List<String> paragraphs = story(new SplittableRandom(2), 0);
        paragraphs.add(ADVERT);
        assertThat(ParagraphClassifier.of(model.anySubject()).classify(Article.of("new", paragraphs)))
                .extracting(Verdict::label)
                .startsWith(NewsData.ON_TOPIC)
                .endsWith(NewsData.SPAM);
    }

    private static NewsSettings small(TreeSpec trees, int splices) {
        NewsSettings.Foreign foreign = new NewsSettings.Foreign(trees, splices, 0.3f, -0.3, 1.5, 0.8);
        return NewsSettings.USUAL.with(
                trees, splices, Optional.of(foreign), NewsSettings.USUAL.subject(), 0, false, Set.of());
    }

    private static Model linear(NewsData data) {
        return Fitter.fit(data.labelled(), FeatureRecipe.texts(), TrainerSpec.USUAL, 1);
    }

    /** Returns 240 unlabelled and 48 labelled articles from 12 sites; each labelled one ends with an advert. */
    private static NewsData data() {
        SplittableRandom random = new SplittableRandom(1);
        List<RawArticle> raw = new ArrayList<>();
        List<Example> labelled = new ArrayList<>();
        Map<String, Integer> clusters = new HashMap<>();
        for (int a = 0; a < 288; a++) {
            int topic = random.nextInt(4);
            String id = "article" + a;
            String site = "site" + a % 12 + ".com";
            List<String> paragraphs = story(random, topic);
            clusters.put(id, a);
            if (a < 240) {
                String category = topic < 2 ? "world" : "sports";
                raw.add(new RawArticle(Article.of(id, paragraphs), site, category, words(random, topic, 5)));
                continue;
            }
            paragraphs.add(ADVERT);
            Article article = Article.of(id, paragraphs);
            for (int p = 0; p < paragraphs.size(); p++) {
                String label = paragraphs.get(p).equals(ADVERT) ? NewsData.SPAM : NewsData.ON_TOPIC;
                labelled.add(new Example(article, p, label, "", Sure.YES, site, 0));
            }
        }
        List<String> headlines = raw.stream().map(RawArticle::title).toList();
        return new NewsData(labelled, List.of(), raw, headlines, Set.of(), clusters, Set.of(), new TreeMap<>());
    }

    private static List<String> story(SplittableRandom random, int topic) {
        List<String> paragraphs = new ArrayList<>();
        for (int p = 6 + random.nextInt(4); p > 0; p--) {
            paragraphs.add("The " + words(random, topic, 6) + " of the " + words(random, topic, 6) + " is in it.");
        }
        return paragraphs;
    }

    /** Each topic has its own vocabulary of 64 words. */
    private static String words(SplittableRandom random, int topic, int count) {
        String[] syllables = {"ba", "ko", "ri", "tu", "me", "lan", "sor", "vik"};
        return IntStream.range(0, count)
                .mapToObj(w -> syllables[topic] + syllables[random.nextInt(8)] + syllables[random.nextInt(8)] + "ing")
                .collect(Collectors.joining(" "));
    }
}
