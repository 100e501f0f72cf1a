package org.parasift.train.internal.adapt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.text.Sketches;

class LabellingOrderTest {
    private static final String STORY =
            "Ministers of both countries said on Monday that the talks on the border had ended without a treaty.";

    /** Has no uncertain paragraph. */
    private static final Article SURE = Article.of("sure", List.of(STORY));

    private static final Article MUG = Article.of("mug", List.of(STORY, "The mug of the week", "It is blue this time"));
    private static final Article COPY =
            Article.of("copy", MUG.paragraphs().stream().map(MUG::text).toList());
    private static final Article PUZZLE =
            Article.of("puzzle", List.of(STORY, "Puzzle corner", "Last answer: seven bridges"));

    private static final ParagraphClassifier CLASSIFIER = storedNetwork();

    /** Reads the built-in model of release 0.7.0, because another model may be sure of the lines above. */
    private static ParagraphClassifier storedNetwork() {
        ProcessBuilder git = new ProcessBuilder(
                "git", "show", "d00be5e7:classify/src/main/resources/org/parasift/classify/news.psm");
        try (InputStream in = git.start().getInputStream()) {
            return ParagraphClassifier.of(ModelFile.read(in));
        } catch (IOException | ModelFormatException withoutHistory) {
            return ParagraphClassifier.builtIn();
        }
    }

    private static List<String> order(List<Article> articles, Set<Integer> labelled) {
        return LabellingOrder.of(CLASSIFIER, articles, labelled).stream()
                .map(article -> articles.get(article).id())
                .toList();
    }

    private static double doubt(Article article) {
        ToDoubleFunction<Double> doubt = spam -> 1 - Math.abs(2 * spam - 1);
        return CLASSIFIER.classify(article).stream()
                .mapToDouble(verdict -> doubt.applyAsDouble(verdict.probability("spam")))
                .max()
                .orElse(0);
    }

    @Test
    void uncertainArticlesComeFirstAndCopiesLater() {
        assertThat(doubt(MUG)).isGreaterThan(0.05);
        assertThat(doubt(PUZZLE)).isGreaterThan(0.05);
        List<String> order = order(List.of(SURE, MUG, COPY, PUZZLE), Set.of());
        assertThat(order).containsExactlyInAnyOrder("sure", "mug", "copy", "puzzle");
        assertThat(order.subList(0, 2))
                .as("one of the two copies, and what is unlike them")
                .contains("puzzle");
        assertThat(order.subList(0, 2)).doesNotContain("sure");
    }

    @Test
    void anOversizedPageComesAfterOrdinaryArticles() {
        Article page = Article.of(
                "page",
                IntStream.range(0, 200).mapToObj(i -> "The mug of week " + i).toList());
        assertThat(order(List.of(page, SURE, MUG), Set.of())).containsExactly("mug", "sure", "page");
    }

    @Test
    void unsupportedLanguagesComeLast() {
        Article russian = Article.of(
                "russian",
                List.of(
                        "Министры двух стран заявили в понедельник, что переговоры о границе завершились.",
                        "Читайте также"));
        List<Article> articles = List.of(russian, SURE, MUG);
        ParagraphClassifier english = ParagraphClassifier.of(CLASSIFIER.model().keepOtherLanguages());
        assertThat(LabellingOrder.of(english, articles, Set.of())).containsExactly(2, 1, 0);
        assertThat(LabellingOrder.of(english, articles, Set.of(0))).containsExactly(2, 1);
        assertThat(order(List.of(russian, SURE), Set.of())).containsExactly("russian", "sure");
    }

    @Test
    void articlesThatTheModelWasTrainedOnComeLast() {
        Article known = Article.of(
                "known",
                List.of(
                        "Observers counted fewer soldiers along the river than in spring, but more tanks and tents.",
                        "Puzzle corner",
                        "The mug of the week"));
        List<Article> articles = List.of(SURE, known);
        Model model = CLASSIFIER.model();
        assertThat(LabellingOrder.of(ParagraphClassifier.of(model), articles, Set.of()))
                .containsExactly(1, 0);
        Model trained = model.withManifest(
                Map.of(TrainedOn.SKETCHES, Sketches.of(List.of(known)).toString()));
        assertThat(LabellingOrder.of(ParagraphClassifier.of(trained), articles, Set.of()))
                .containsExactly(0, 1);
    }

    @Test
    void labelledArticlesAreExcludedAndTheirCopiesComeLater() {
        assertThat(order(List.of(SURE, MUG, COPY, PUZZLE), Set.of(1)))
                .hasSize(3)
                .doesNotContain("mug")
                .startsWith("puzzle");
    }
}
