package org.parasift.train.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.TextScores;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.FeatureVector;
import org.parasift.features.Page;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

class TextScoreFitterTest {
    private static final List<String> LABELS = List.of("label0", "label1");
    private static final FeatureExtractor WORDS =
            FeatureRecipe.texts().ofWholeArticles().compile();

    /** Learned from counts times rarity; served with counts alone, as the log-odds of the second label. */
    @Test
    void aScoreOfArticlesHasTheRarityOfWordsInItsWeights() {
        List<Example> texts = FitterTest.rows(150, 2);
        float[] weight = new float[texts.size()];
        for (int r = 0; r < weight.length; r++) {
            weight[r] = r % 3 == 0 ? 4 : 1;
        }
        int[] chosen = IntStream.range(0, weight.length).filter(r -> r % 5 != 0).toArray();
        TextScores score = TextScoreFitter.together(List.of(
                TextScoreFitter.ofArticles("x", LABELS, texts, weight, WORDS).fit(chosen, 3)));

        FeatureMatrix counts =
                MatrixExtractor.extract(texts, LABELS, WORDS).weighing(weight).subset(chosen);
        FeatureMatrix rows = counts.times(counts.rarity());
        LinearFit fitted = LinearTrainer.train(TextScoreFitter.ARTICLES, rows, 3);
        Page page = new Page();
        FeatureVector vector = new FeatureVector();
        double[] served = new double[1];
        for (int r = 0; r < chosen.length; r++) {
            page.open(texts.get(chosen[r]).article(), WORDS.tokenizer());
            WORDS.extract(page, 0, vector);
            score.score(vector, served);
            double[] chances = fitted.scores(rows, r);
            fitted.link().apply(chances);
            assertThat(served[0]).isCloseTo(Math.log(chances[1] / chances[0]), within(1e-4));
        }
    }

    @Test
    void whatEveryRowHasIsNotRareAtAll() {
        List<Example> texts =
                List.of(text("the army", 0), text("the army left", 0), text("the gown", 1), text("the", 1));
        FeatureMatrix rows =
                MatrixExtractor.extract(texts, LABELS, FeatureRecipe.texts().compile());
        double[] rarity = rows.rarity();
        List<Double> ofFirstRow = IntStream.range(rows.start()[0], rows.start()[1])
                .mapToObj(i -> rarity[rows.column()[i]])
                .sorted()
                .toList();
        assertThat(ofFirstRow).containsExactly(0.0, Math.log(2), Math.log(2));
    }

    private static Example text(String text, int label) {
        return new Example(Article.of(text, List.of(text)), 0, LABELS.get(label), "", Sure.YES, "", 0);
    }
}
