package org.parasift.features.internal.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.learned.TextScorer;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.NGrams;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

class ArticleScorerTest {
    @Test
    void squashedIsTheHyperbolicTangentToTheLastBit() {
        Random random = new Random(3);
        for (int n = 0; n < 1_000_000; n++) {
            assertSquashed(random.nextGaussian() * Math.pow(10, random.nextInt(5) - 2));
        }
        double[] edges = {
            0, -0.0, 1e-300, Double.MIN_VALUE, 710, -745, 1e9, Double.MAX_VALUE, 1 / 0.0, -1 / 0.0, 0 / 0.0
        };
        for (double edge : edges) {
            assertSquashed(edge);
        }
    }

    /** A result halfway between two floats must fall back to the exact computation. */
    @Test
    void squashedIsExactAtRoundingBoundaries() {
        for (int n = 1; n < 20_000; n++) {
            float one = n / 20_000f;
            double between = ((double) one + Math.nextUp(one)) / 2;
            double score = Math.log((1 + between) / (1 - between));
            for (int step = -3; step <= 3; step++) {
                assertSquashed(score + step * Math.ulp(score));
            }
        }
    }

    private static void assertSquashed(double score) {
        float expected = (float) StrictMath.tanh(score / 2);
        if (Float.floatToIntBits(ArticleScorer.squash(score)) != Float.floatToIntBits(expected)) {
            assertThat(ArticleScorer.squash(score)).as("score " + score).isEqualTo(expected);
        }
    }

    /** Checks the word-weighted mean, the mean of the lead, and the score of the whole text. */
    @Test
    void computesArticleLevelScores() {
        String prose = "word word word word word word word word word zzz.";
        List<String> paragraphs = new ArrayList<>(List.of("A title", prose.replace("zzz", "minus minus")));
        for (int i = 0; i < 19; i++) {
            paragraphs.add(prose.replace("zzz", i < 8 ? "plus" : "plus plus plus"));
        }
        // Headlines have almost no weight in the means.
        for (int i = 0; i < 9; i++) {
            paragraphs.add("minus minus minus");
        }
        Extractor extractor = Recipe.parse(
                        "recipe 1\ntokens accent-apostrophe\nwords orders=1\ntext-scores names=s article=s\nweighting tf=count idf=no norm=none")
                .compile(Knowledge.NONE.with(new PlusAndMinus()));
        AnalyzedPage page = new AnalyzedPage();
        page.open(Article.of("a", paragraphs), extractor.tokenizer());
        float[] row = new float[extractor.columns().size()];
        extractor.fill(page, 1, row);
        assertThat(extractor.columns())
                .containsExactly("text:s", "text:s-article", "text:s-relative", "text:s-lead", "text:s-whole");
        double mean = (11 * -2 + 8 * 10 * 1 + 11 * 12 * 3 - 9 * 0.1 * 3) / (0.1 + 11 + 80 + 132 + 0.9);
        assertThat(row[0]).isEqualTo(-2);
        assertThat(row[1]).isCloseTo((float) mean, within(1e-5f));
        assertThat(row[2]).isCloseTo((float) (-2 - mean), within(1e-5f));
        double lead = (11 * -2 + 8 * 10 + 3 * 12 * 3) / (0.1 + 11 + 80 + 36);
        assertThat(row[3]).isCloseTo((float) lead, within(1e-5f));
        double plus = 1 + Math.log(8 + 11 * 3);
        double minus = 1 + Math.log(2 + 9 * 3);
        double word = 1 + Math.log(20 * 9);
        double whole = (plus - minus) / Math.sqrt(plus * plus + minus * minus + word * word + 2);
        assertThat(row[4]).isCloseTo((float) whole, within(1e-5f));
        page.open(Article.of("b", List.of("plus")), extractor.tokenizer());
        extractor.fill(page, 0, row);
        assertThat(row[4]).as("the next article on the same page").isEqualTo(1);
    }

    /** Scores the count of one word minus that of another. */
    private static final class PlusAndMinus implements TextScorer {
        @Override
        public List<String> names() {
            return List.of("s");
        }

        @Override
        public void score(FeatureBuffer bag, double[] into) {
            into[0] = 0;
            for (int i = 0; i < bag.size(); i++) {
                boolean plus = bag.key(i) == NGrams.wordKey(Tokenizer.hash("plus"));
                boolean minus = bag.key(i) == NGrams.wordKey(Tokenizer.hash("minus"));
                into[0] += plus ? bag.value(i) : minus ? -bag.value(i) : 0;
            }
        }
    }
}
