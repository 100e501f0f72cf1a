package org.parasift.train.internal.scratch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.features.internal.family.PositionColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingOptions;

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
                .containsExactly(Candidate.of(TrainerSpec.USUAL, "texts"));
    }

    @Test
    void onlyAClearLeadReplacesThePreferredCandidate() {
        Recipe blind = new Recipe(Set.of(), List.of(new PositionColumns()), Weighting.BINARY);
        List<Candidate> candidates = List.of(
                new Candidate(TrainerSpec.USUAL, blind, "blind"),
                Candidate.of(TrainerSpec.parse("liblinear(cost=30)"), "words"));
        assertThat(best(new Candidates(candidates, true), 40)).isEqualTo("words");
        // A lead of at most two rows is within the noise.
        assertThat(best(new Candidates(candidates, false), 5)).isEqualTo("words");
        assertThat(best(new Candidates(candidates, true), 5)).isEqualTo("blind");
    }

    private static String best(Candidates candidates, int rows) {
        Corpus corpus = texts(rows);
        TrainingOptions options = TrainingOptions.builder().build();
        return candidates
                .select(corpus, () -> options.split(corpus), options, Progress.NONE)
                .best()
                .name();
    }
}
