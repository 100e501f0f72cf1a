package org.parasift.classify.internal.parts.unrelated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

class TaughtSpamTest {
    private static final int ROWS = 3000;
    private static final int WORDS = 12;

    /** With ten words, even each pair occurs in hundreds of rows. */
    @ParameterizedTest
    @ValueSource(ints = {10, 200, 5000})
    void everyRowOfALargeTableIsFoundAndNearlyEveryVariant(int vocabulary) {
        Random random = new Random(vocabulary);
        List<String> rows =
                Stream.generate(() -> row(random, vocabulary)).limit(ROWS).toList();
        TaughtSpam taught = TaughtSpam.NONE.plus(rows, List.of());

        double[] copies = changes(taught, rows);
        double[] variants =
                changes(taught, rows.stream().map(row -> row + " today").toList());

        assertThat(copies).containsOnly(Regression.fixedPoint(18));
        assertThat(IntStream.range(0, ROWS).filter(row -> variants[row] < 10))
                .as("variants that the bounded search misses")
                .hasSizeLessThan(ROWS / 200);
        assertThat(changes(taught, List.of("The ministers met on Tuesday."))).containsOnly(0);
    }

    private static String row(Random random, int vocabulary) {
        return random.ints(WORDS, 0, vocabulary).mapToObj(word -> "w" + word).collect(Collectors.joining(" "));
    }

    /** Returns the changes of some paragraphs that follow a headline. */
    private static double[] changes(TaughtSpam taught, List<String> paragraphs) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(Article.of("", paragraphs), Tokenizer.standard());
        int[] story = IntStream.rangeClosed(0, paragraphs.size())
                .map(place -> Math.max(0, place - 1))
                .toArray();
        double[] changes = new double[story.length];
        taught.addChanges(page, story, new WordPairs(), changes);
        return IntStream.range(1, story.length).mapToDouble(i -> changes[i]).toArray();
    }
}
