package org.parasift.builder.bench.quality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.text.Article;

@Tag("slow")
@Tag("ci")
class MaskedNetworksTest {
    private static final Article LINE = Article.of("line", List.of("More talks on the border"));
    private static final Article ARTICLE = Article.of(
            "article",
            List.of(
                    "The two governments agreed on Friday to reopen the border after a week of talks in Istanbul.",
                    "Diplomats said that the first lorries would cross the border on Monday.",
                    "Sign up for our newsletter"));

    private final Model model = ParagraphClassifier.builtIn().model().anySubject();
    private final MaskedNetworks masked = new MaskedNetworks(model, List.of(LINE));
    private final List<Integer> all =
            masked.groups().values().stream().flatMap(List::stream).toList();

    @Test
    void everyInputIsInOneGroup() {
        int inputs = NetworkModel.of(model).network().layers().input().inputs();
        assertThat(all).isEqualTo(IntStream.range(0, inputs).boxed().toList());
    }

    @Test
    void maskingChangesOnlyTheCopy() {
        List<Double> before = probabilities(model, ARTICLE);
        assertThat(probabilities(masked.without(all), ARTICLE)).isNotEqualTo(before);
        assertThat(probabilities(masked.without(List.of()), ARTICLE)).isEqualTo(before);
    }

    @Test
    void theReferenceDiffersFromTheCopiesOnlyInItsInputs() {
        Article advertised = Article.of(
                "advertised",
                List.of(
                        ARTICLE.text(0),
                        "Play at our online casino and claim 100 free spins with your first deposit.",
                        ARTICLE.text(1)));
        assertThat(probabilities(masked.unmasked(), advertised))
                .isEqualTo(probabilities(masked.without(List.of()), advertised))
                .isEqualTo(probabilities(model.keepUnrelated(), advertised));
    }

    @Test
    void aLineWhoseInputsAreTheMeansKeepsItsScore() {
        assertThat(probabilities(masked.without(all), LINE).get(0))
                .isCloseTo(probabilities(masked.unmasked(), LINE).get(0), within(1e-4));
    }

    @Test
    void withoutRecurrentLayersOtherLinesContributeNothing() {
        assertThat(ParagraphClassifier.of(masked.withoutRecurrentLayers())
                        .explain(ARTICLE, 2)
                        .reasons())
                .isNotEmpty()
                .noneMatch(reason -> reason.feature().startsWith("context:") && Math.abs(reason.contribution()) > 1e-3);
    }

    private static List<Double> probabilities(Model variant, Article article) {
        return ParagraphClassifier.of(variant).classify(article).stream()
                .map(Verdict::probability)
                .toList();
    }
}
