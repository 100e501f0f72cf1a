package org.parasift.train.internal.scratch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.features.internal.family.CharGrams;
import org.parasift.features.internal.family.PositionColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;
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

    @ParameterizedTest
    @CsvSource(textBlock = """
            # labels, rows, characters, cost, length of the vectors
            2,        30,     2000,     0.3,  1.0
            3,        1000,   100000,   0.45, 0.8
            4,        15000,  7000000,  0.6,  0.4
            2000,     10000,  1000000,  2.0,  0.6
            2,        500,    1000000,  2.0,  0.6
            """)
    void theSettingsFollowTheData(int labels, int rows, long chars, double cost, double length) {
        assertThat(DefaultSettings.trainer(labels, rows, chars).cost()).isEqualTo(cost);
        assertThat(DefaultSettings.vectorLength(chars)).isEqualTo(length);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            The ministers met on Tuesday to discuss a ceasefire,   false
            外交部长星期二举行会谈,                                    false
            அமைச்சர்கள் செவ்வாய்க்கிழமை சந்தித்தனர்,                      true
            Ministerit tapasivat tiistaina keskustellakseen aselevosta, true
            """)
    void wordsOutsideThePublicVocabularyGetCharacterNgrams(String text, boolean expected) {
        List<Example> rows = List.of(Example.ofText("1", text, "a", ""), Example.ofText("2", text, "b", ""));
        Corpus corpus =
                new Corpus("t", "t", true, rows.stream().map(Example::article).toList(), rows, new TreeMap<>(), 0);

        assertThat(DefaultSettings.forTexts(corpus, Optional.empty()).recipe().families().stream()
                        .anyMatch(CharGrams.class::isInstance))
                .isEqualTo(expected);
    }

    @Test
    void muchTextGetsVectorsOnlyOnRequest() {
        String text = "word ".repeat(1_100_000);
        List<Example> rows = List.of(Example.ofText("1", text, "a", ""), Example.ofText("2", text, "b", ""));
        Corpus corpus =
                new Corpus("t", "t", true, rows.stream().map(Example::article).toList(), rows, new TreeMap<>(), 0);

        assertThat(DefaultSettings.forTexts(corpus, Optional.empty()).name()).isEqualTo("texts");
        assertThat(DefaultSettings.forTexts(corpus, Optional.of(VectorTable.builtIn()))
                        .name())
                .isEqualTo("texts+vectors");
    }

    @Test
    void onlyAClearLeadReplacesThePreferredCandidate() {
        Recipe blind = new Recipe(Set.of(), List.of(new PositionColumns()), Weighting.BINARY);
        List<Candidate> candidates = List.of(
                new Candidate(TrainerSpec.USUAL, blind, "blind"),
                Candidate.of(TrainerSpec.parse("liblinear(cost=30)"), "words"));
        assertThat(best(new Candidates(candidates.subList(0, 1), candidates.subList(1, 2)), 40))
                .isEqualTo("words");
        // A lead of at most two rows is within the noise.
        assertThat(best(new Candidates(candidates, List.of()), 5)).isEqualTo("words");
        assertThat(best(new Candidates(candidates.subList(0, 1), candidates.subList(1, 2)), 5))
                .isEqualTo("blind");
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
