package org.parasift.train.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.Reason;
import org.parasift.features.internal.family.CohesionColumns;
import org.parasift.features.internal.family.CueColumns;
import org.parasift.features.internal.family.NeighbourColumns;
import org.parasift.features.internal.family.PositionColumns;
import org.parasift.features.internal.family.RepetitionColumns;
import org.parasift.features.internal.family.RunColumns;
import org.parasift.features.internal.family.ShapeColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;
import org.parasift.token.Tailoring;

class FeatureDescriptionsTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            value = {
                "shape:chars<110 => 1 => characters: under 110",
                "shape:chars => 34 => characters: 34",
                "cohesion:share => 0.125 => IDF-weighted word overlap with the rest of the article: 0.13",
                "repetition:equal => 1 => repeats an earlier paragraph",
                "shape:headline => 0 => looks like a headline: no",
                "word:newsletter => 1 => word “newsletter”",
                "word:newsletter => 0 => word “newsletter”: no",
                "word:<3 => 1 => word “<3”",
                "word:read more => 2 => words “read more”",
                "word:^ read => 1 => begins with “read”",
                "word:minutes ago $ => 1 => ends with “minutes ago”",
                "chars:<ira => 1 => character n-gram “<ira”",
                "text:furniture => 1.5 => “furniture” score of its words: 1.50",
                "text:furniture-before<0.25 => 1 => “furniture” score of the previous paragraph: under 0.25",
                "tag:nav => 0 => marked up as nav: no",
                "near:link-share => 0.5 => nearby blocks, link share: 0.50",
                "link:text => 1 => fraction of the text in links: 1",
                "bias => 1 => base score (bias)",
                "run => 1 => nearby paragraphs also seem to be from another article",
                "strange:thing<2 => 1 => strange:thing<2",
            })
    void featuresHaveWords(String feature, double value, String words) {
        assertThat(FeatureDescriptions.of(new Reason(feature, value, 1))).isEqualTo(words);
    }

    /** A new column without words fails here. */
    @Test
    void everyColumnHasWords() throws IOException {
        Recipe recipe = new Recipe(
                EnumSet.noneOf(Tailoring.class),
                List.of(
                        new ShapeColumns(),
                        new PositionColumns(),
                        new NeighbourColumns(),
                        new CueColumns(),
                        new RunColumns(),
                        new RepetitionColumns(),
                        new CohesionColumns()),
                Weighting.BINARY);
        assertThat(recipe.compile().columns())
                .hasSizeGreaterThan(80)
                .allSatisfy(column ->
                        assertThat(FeatureDescriptions.knows(column)).as(column).isTrue());
        for (String column : List.of("meaning:bridge", "memory:template-sites")) {
            assertThat(FeatureDescriptions.knows(column)).as(column).isTrue();
        }
        List<String> ofNews = Files.readAllLines(Path.of("src/test/resources/tree-columns.txt")); // of release 0.5.0
        assertThat(ofNews).hasSizeGreaterThan(150).allSatisfy(column -> {
            assertThat(FeatureDescriptions.knows(column)).as(column).isTrue();
            assertThat(FeatureDescriptions.subject(column))
                    .doesNotContain(":")
                    .containsPattern("^(its|the|how|other) ");
        });
    }

    @Test
    void contextDescribesTheSurroundings() {
        Article article = Article.of(
                "a",
                List.of(
                        "Troops leave Iraq",
                        "The minister said in Baghdad on Tuesday that the troops would leave Iraq by the end of the year.",
                        "Troops leave Iraq",
                        "Actress Jane Doe weds in Paris",
                        "Team wins cup in Rome"));
        Context context = new Context();
        assertThat(context.of(article).apply(0)).contains("is repeated by paragraph 2");
        assertThat(context.of(article).apply(2))
                .contains("repeats paragraph 0", "in a row of 3 headlines that ends the article");
        assertThat(context.of(article).apply(3))
                .contains("neighbours are headlines")
                .anyMatch(fact -> fact.matches("0 of \\d+ names occur elsewhere in the article"));
        assertThat(context.of(Article.of("b", List.of("Troops leave Iraq"))).apply(0))
                .isEmpty();
        assertThat(new Context(Article::text).of(article).apply(2)).contains("repeats Troops leave Iraq");
    }

    @Test
    void contextFindsTheSourceOfARepetitionAmongManySimilarLines() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 3000; i++) {
            lines.add("Posted by the reader " + Integer.toString(i, 26).replaceAll("\\d", "z$0z") + " in the forum");
        }
        lines.addAll(List.of("Posted by the reader Amina in Oman", "Posted by the reader on the blog"));
        lines.addAll(List.of("Posted by the reader Amina in Oman today", "Posted by the reader on the blog"));
        IntFunction<List<String>> context = new Context().of(Article.of("a", lines));
        assertThat(context.apply(3002)).anyMatch(fact -> fact.endsWith("of it appears in paragraph 3000"));
        assertThat(context.apply(3003)).contains("repeats paragraph 3001");
    }
}
