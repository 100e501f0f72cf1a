package org.parasift.classify.internal.parts.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.parasift.classify.BuiltInParts;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.text.ParagraphSplitter;
import org.parasift.token.Tokenizer;

class EntryScorerTest {
    @Test
    void aSampleOfAnArticleHasTheScoreThatItHasAlone() throws IOException {
        SampleScorer words = BuiltInParts.detector().englishWords();
        EntryScorer scorer = new EntryScorer(words);
        String text = Files.readString(Path.of("../seeds/000_e9ef81e98f718a95.txt")) + "\nDie Gespräche gehen weiter.";
        AnalyzedPage article = new AnalyzedPage();
        article.open(ParagraphSplitter.split("", text), Tokenizer.standard());
        AnalyzedPage sample = new AnalyzedPage();
        Random random = new Random(1);
        double[] expected = new double[1];
        int compared = 0;
        for (int i = 0; i < 5000; i++) {
            int from = random.nextInt(text.length());
            int to = Math.min(text.length(), from + random.nextInt(200));
            if (scorer.canScore(article, from, to)) {
                sample.open(article.chars(), from, to, Tokenizer.standard());
                words.score(sample, new FeatureBuffer(), expected);
                assertThat(scorer.score(article.entries(), from, to))
                        .as("%d to %d", from, to)
                        .isEqualTo(expected[0]);
                compared++;
            }
        }
        assertThat(compared).isGreaterThan(100);
    }
}
