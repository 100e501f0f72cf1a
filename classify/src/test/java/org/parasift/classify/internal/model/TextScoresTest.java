package org.parasift.classify.internal.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.text.Article;

class TextScoresTest {
    /** The fast path, with per-article counting and inline weights, must give the same values. */
    @Test
    void columnsOfAPageAreTheScoresOfEachParagraph() {
        Random random = new Random(8);
        List<String> paragraphs = new ArrayList<>();
        for (int size : new int[] {0, 1, 2, 3, 10, 40, 512, 513, 2000, 30, 30, 600}) {
            StringBuilder text = new StringBuilder("…");
            for (int i = 0; i < size; i++) {
                text.append(" w").append(random.nextInt(1 + random.nextInt(200)));
            }
            paragraphs.add(text.toString());
        }
        Article article = Article.of("a", paragraphs);
        String bags = "recipe 1\ntokens\nwords orders=1,2 edges=yes\n";
        Extractor wholeArticles = Recipe.parse(bags + "weighting tf=binary idf=no norm=none")
                .ofWholeArticles()
                .compile();
        for (String weighting : List.of("tf=count idf=no norm=l2", "tf=sublinear idf=no norm=none")) {
            for (List<String> names : List.of(List.of("x", "y", "z"), List.of("x", "y"))) {
                String recipe =
                        bags + "text-scores names=" + String.join(",", names) + " article=y\nweighting " + weighting;
                Extractor plain = Recipe.parse(bags + "weighting " + weighting).compile(Knowledge.NONE);
                TextScores exact = scores(names, plain, article, random);
                for (TextScores scores : List.of(exact, exact.compact(500))) {
                    Extractor extractor = Recipe.parse(recipe).compile(Knowledge.NONE.with(scores));
                    AnalyzedPage page = new AnalyzedPage();
                    page.open(article, extractor.tokenizer());
                    FeatureBuffer vector = new FeatureBuffer();
                    float[] row = new float[extractor.columns().size()];
                    for (int p = 0; p < page.paragraphs(); p++) {
                        extractor.fill(page, p, row);
                        plain.bags(page, p, vector);
                        for (int score = 0; score < names.size(); score++) {
                            assertThat(row[score]).isEqualTo(score(vector, scores.weights(), score));
                        }
                    }
                    page.open(Article.of("one", List.of(String.join(" ", paragraphs))), wholeArticles.tokenizer());
                    wholeArticles.extract(page, 0, vector);
                    assertThat(row[extractor.columns().indexOf("text:y-whole")])
                            .isEqualTo(score(vector, scores.weights(), 1));
                }
            }
        }
    }

    private static float score(FeatureBuffer vector, LinearWeights weights, int score) {
        double sum = weights.biases()[score];
        for (int i = 0; i < vector.size(); i++) {
            sum += (double) vector.value(i) * weights.weightOf(vector.key(i), score);
        }
        return (float) sum;
    }

    /** Creates scores with weights for half of an article's features. */
    private static TextScores scores(List<String> names, Extractor extractor, Article article, Random random) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(article, extractor.tokenizer());
        FeatureBuffer vector = new FeatureBuffer();
        Set<Long> keys = new TreeSet<>();
        for (int p = 0; p < page.paragraphs(); p++) {
            extractor.bags(page, p, vector);
            for (int i = 0; i < vector.size(); i++) {
                if ((vector.key(i) >>> 40) % 2 == 0) {
                    keys.add(vector.key(i));
                }
            }
        }
        double[] weights =
                random.doubles((long) keys.size() * names.size(), -1, 1).toArray();
        long[] flat = keys.stream().mapToLong(Long::longValue).toArray();
        return TextScores.of(names, new double[names.size()], flat, weights);
    }
}
