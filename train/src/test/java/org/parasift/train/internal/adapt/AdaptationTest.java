package org.parasift.train.internal.adapt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.text.Article;
import org.parasift.train.HandSetNetwork;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.tuning.AdaptationEffect;

class AdaptationTest {
    private static final String[] PLACES = {"Oslo", "Lima", "Cairo", "Delhi", "Quito", "Seoul", "Rome", "Accra"};
    private static final List<Article> SITE =
            IntStream.range(0, 20).mapToObj(AdaptationTest::article).toList();

    /** Stories that differ in a word that is not a name, each followed by the same line. */
    private static final List<Article> WITH_FOOTER = IntStream.range(0, 20)
            .mapToObj(i -> Article.of(
                    "f" + i,
                    List.of(
                            "Ministers said that the delegation will return next week to discuss annex "
                                    + (char) ('a' + i) + " of the treaty.",
                            "Follow us for more updates")))
            .toList();

    /** A story of its own and, as its third paragraph, what the site sells. */
    private static Article article(int i) {
        String place = PLACES[i % PLACES.length];
        return Article.of(
                "a" + i,
                List.of(
                        "Talks in " + place + " go into round " + i,
                        "Ministers said in " + place + " that delegation number " + i + " will return next week.",
                        "Buy our " + place + " mug today, offer " + i));
    }

    /** Keeps every line of these articles. */
    private static Model model() {
        Recipe recipe = Recipe.parse("""
                recipe 1
                tokens accent-apostrophe
                words orders=1
                weighting tf=count idf=no norm=l2
                """);
        return HandSetNetwork.droppingShortLines(recipe);
    }

    private static Corpus labelled(int articles) {
        List<Example> rows = new ArrayList<>();
        for (Article article : SITE.subList(0, articles)) {
            for (int p = 0; p < 3; p++) {
                rows.add(new Example(article, p, p == 2 ? "spam" : "on-topic", "", Sure.YES, "", 0));
            }
        }
        TreeMap<String, String> hashes = new TreeMap<>();
        hashes.put("site.csv", "1234");
        return new Corpus("site.csv", "site.csv", false, SITE.subList(0, articles), rows, hashes, 0);
    }

    private static List<Decision> decisions(Model model, Article article) {
        return ParagraphClassifier.of(model).classify(article).stream()
                .map(Verdict::decision)
                .toList();
    }

    @Test
    void changesAreCountedWithTheTitlesThatCleaningReads() {
        Model model = ParagraphClassifier.builtIn().model();
        ArticleContext untitled = ArticleContext.of(Article.of(
                "vague",
                List.of(
                        "Steel mills and wine growers met on Monday to discuss their prices.",
                        "They hope that the contract will be signed this year.")));
        ArticleContext titled = untitled.withTitle(() -> "Trade talks with the European Union");

        assertThat(new SiteAdapter(model, List.of(untitled)).changedBy(model.anySubject()))
                .isPositive();
        assertThat(new SiteAdapter(model, List.of(titled)).changedBy(model.anySubject()))
                .isZero();
    }

    @Test
    void theWordsOfTheLabelsAreLearned() {
        Article other = article(77);
        assertThat(decisions(model(), other)).containsExactly(Decision.KEEP, Decision.KEEP, Decision.KEEP);
        Adaptation adapted = adapt(model(), SITE, labelled(6), 1);
        assertThat(decisions(adapted.model(), other)).containsExactly(Decision.KEEP, Decision.KEEP, Decision.DROP);
        assertThat(decisions(adapted.model().withTemplates(SiteTemplates.NONE), other))
                .endsWith(Decision.DROP);
        assertThat(adapted.paragraphs()).isEqualTo(60);
        assertThat(adapted.changed()).as("the third of each").isEqualTo(20);
    }

    @Test
    void unlabelledArticlesSupplyTemplatesButNoWeights() {
        Adaptation adapted = adapt(model(), WITH_FOOTER, Corpus.EMPTY, 1);
        assertThat(ModelImpl.of(adapted.model()).engine().fineTuning()).isEmpty();
        assertThat(adapted.recurring()).isEqualTo(20);
        assertThat(decisions(adapted.model(), WITH_FOOTER.get(0))).containsExactly(Decision.KEEP, Decision.DROP);
    }

    @Test
    void storiesThatFollowOneFormulaAreKept() {
        Model adapted = adapt(model(), SITE, Corpus.EMPTY, 1).model();
        assertThat(decisions(adapted, article(77))).startsWith(Decision.KEEP, Decision.KEEP);
    }

    @Test
    void aLabelOverrulesATemplate() {
        Example offer = new Example(WITH_FOOTER.get(0), 1, "on-topic", "", Sure.YES, "", 0);
        Corpus labelled =
                new Corpus("a.csv", "a.csv", false, WITH_FOOTER.subList(0, 1), List.of(offer), new TreeMap<>(), 0);
        assertThat(adapt(model(), WITH_FOOTER, labelled, 1).model().templates().list())
                .isEmpty();
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void theComparisonIsOfArticlesThatWereHeldOut() {
        PairedComparison comparison = heldOut(model(), SITE, labelled(12), 1).orElseThrow();
        assertThat(comparison.rows()).isEqualTo(36);
        assertThat(comparison.f1().a()).isZero();
        assertThat(comparison.f1().b()).isEqualTo(1);
    }

    /** They would say nothing of the model before. */
    @Test
    @Tag("slow")
    @Tag("ci")
    void articlesThatTheModelKnowsAreNotCompared() {
        Model knowing = adapt(model(), SITE, labelled(6), 1).model();
        assertThat(heldOut(knowing, SITE, labelled(12), 1).orElseThrow().rows()).isEqualTo(18);
        assertThat(heldOut(knowing, SITE, labelled(9), 1)).isEmpty();
        assertThat(heldOut(adapt(model(), SITE, labelled(16), 1).model(), SITE, labelled(20), 1))
                .as("four new ones among twenty, which are more than there are folds")
                .hasValueSatisfying(comparison -> assertThat(comparison.rows()).isEqualTo(12));
    }

    @Test
    void sameInputGivesSameBytes() throws IOException {
        assertThat(bytes(adapt(model(), SITE, labelled(6), 1).model()))
                .isEqualTo(bytes(adapt(model(), SITE, labelled(6), 1).model()));
    }

    private static byte[] bytes(Model model) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ModelFile.write(model, bytes);
        return bytes.toByteArray();
    }

    @Test
    void theManifestTellsWhatItWasAdaptedToSoThatItIsNotScoredOnIt() {
        Model adapted = adapt(model(), SITE, labelled(6), 1).model();
        assertThat(adapted.manifest())
                .containsEntry("data.sha256.site.csv", "1234")
                .containsEntry("adapted.labelled", "18")
                .containsEntry("adapted.unlabelledArticles", "20");
        Evaluation evaluation = Evaluation.of(ParagraphClassifier.of(adapted), labelled(6));
        assertThat(evaluation.onTrainingData()).isTrue();
    }

    @Test
    void aLinearModelCannotBeAdapted() {
        Model linear = ModelImpl.of(LinearEngine.of(
                Recipe.texts(), List.of("on-topic", "spam"), Link.SOFTMAX, new double[2], new long[0], new double[0]));
        assertThatThrownBy(() -> adapt(linear, SITE, Corpus.EMPTY, 1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("requires a network");
    }

    private static Adaptation adapt(Model model, List<Article> site, Corpus labelled, long seed) {
        return Adaptation.of(
                new SiteAdapter(model, site.stream().map(ArticleContext::of).toList()), labelled, seed);
    }

    private static Optional<PairedComparison> heldOut(Model model, List<Article> site, Corpus labelled, long seed) {
        SiteAdapter adapter =
                new SiteAdapter(model, site.stream().map(ArticleContext::of).toList());
        return adapter.effect(adapter.adapted(labelled, seed), labelled, seed).map(AdaptationEffect::comparison);
    }
}
