package org.parasift.train;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.TrainerSpec;

class DefaultSettingsTest {
    private static Corpus texts(int rows) {
        List<Example> examples = IntStream.range(0, rows)
                .mapToObj(i -> new Example(
                        Article.of("t" + i, List.of((i % 2 == 0 ? "even" : "odd") + " row " + i)),
                        0,
                        "c" + i % 2,
                        "",
                        Sure.YES,
                        "",
                        0))
                .toList();
        return new Corpus(
                "t", "t", true, examples.stream().map(Example::article).toList(), examples, new TreeMap<>(), 0);
    }

    @Test
    void largeDataGetsTheFastDefaultWithoutAComparison() {
        assertThat(DefaultSettings.candidates(texts(5_001), Optional.empty())).hasSize(3);
        assertThat(DefaultSettings.candidates(texts(20_001), Optional.empty()))
                .containsExactly(new Choice.Candidate(TrainerSpec.USUAL, Recipes.named("texts"), "texts"));
    }

    @Test
    void onlyAClearLeadReplacesThePreferredCandidate() {
        FeatureRecipe blind = new FeatureRecipe(Set.of(), List.of(new FeatureFamily.Position()), Weighting.BINARY);
        List<Choice.Candidate> candidates = List.of(
                new Choice.Candidate(TrainerSpec.USUAL, Optional.of(blind), "blind"),
                new Choice.Candidate(TrainerSpec.parse("liblinear(cost=30)"), Recipes.named("words"), "words"));
        TrainRun.Settings settings = Runs.DEFAULT_SETTINGS;
        TrainRun.Progress silent = (what, done, of) -> {};
        Choice clear = Choice.preferringFirst(texts(40), settings, candidates, silent);
        assertThat(clear.best().name()).isEqualTo("words");
        // A lead of at most two rows is within the noise.
        assertThat(Choice.of(texts(5), settings, candidates, silent).best().name())
                .isEqualTo("words");
        assertThat(Choice.preferringFirst(texts(5), settings, candidates, silent)
                        .best()
                        .name())
                .isEqualTo("blind");
    }
}
