package org.parasift.classify.internal.parts.unrelated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

class TaughtSpamTest {
    private static final int ROWS = 3000;
    private static final int WORDS = 12;
    private static final String OFFER = "Order your Cairo mug today and get 2 free!";

    /** With ten words, even each pair occurs in hundreds of rows. */
    @ParameterizedTest
    @ValueSource(ints = {10, 200, 5000})
    void everyRowOfALargeTableIsFoundAndEveryVariant(int vocabulary) {
        Random random = new Random(vocabulary);
        List<String> rows =
                Stream.generate(() -> row(random, vocabulary)).limit(ROWS).toList();
        TaughtSpam taught = TaughtSpam.NONE.plus(rows, List.of());

        double[] copies = changes(taught, rows);
        double[] variants =
                changes(taught, rows.stream().map(row -> row + " today").toList());

        assertThat(copies).containsOnly(Regression.fixedPoint(18));
        assertThat(Arrays.stream(variants)).allMatch(change -> change > 10);

        assertThat(changes(taught, List.of("The ministers met on Tuesday."))).containsOnly(0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Order your Cairo mug today and get 2 free! | true",
                "ORDER YOUR CAIRO MUG TODAY AND GET 30 FREE | true",
                "Order your Beirut mug today and get 2 free! | true",
                "Order your New York mug today and get 2 free! | true",
                "Order your mug today and get 2 free! | true",
                "Hurry, order your Cairo mug today and get 2 free! | true",
                "Order your Beirut mug today and get 2 cheap! | false",
                "Order your Cairo mug today and get 2 free, the leaflet said. | false"
            })
    void aVariantDiffersInUpToTwoWordsAtOnePlace(String text, boolean isVariant) {
        TaughtSpam taught = TaughtSpam.NONE.plus(List.of(OFFER), List.of());
        assertThat(changes(taught, List.of(text))[0] > 0).isEqualTo(isVariant);
        assertThat(taught.plus(List.of(), List.of(text)).hasRows()).isNotEqualTo(isVariant);
    }

    @Test
    void aShortRowIsFoundOnlyByAllOfItsWords() {
        TaughtSpam taught = TaughtSpam.NONE.plus(List.of("Write to Ottoline Vantrask for socks"), List.of());
        assertThat(changes(taught, List.of("Write to Ottoline Vantrask for socks.", "Write to Ann Vantrask for socks")))
                .satisfies(changes -> assertThat(changes[0]).isGreaterThan(10))
                .satisfies(changes -> assertThat(changes[1]).isZero());
    }

    @Test
    void storedHashesNeverChange() {
        AnalyzedPage page = new AnalyzedPage();
        page.open(OFFER, Tokenizer.standard());
        WordPairs pairs = new WordPairs();
        pairs.read(page, 0, 0);
        RowHashes hashes = new RowHashes();
        hashes.read(pairs);
        assertThat(List.of(hashes.ofCopy(), hashes.without(2, 3)))
                .containsExactly(-2371389285341508440L, 2476135305408443551L);
    }

    @Test
    void rowsOfFormatVersion10AreFoundUntilAStoryRowReversesThem() throws IOException {
        AnalyzedPage page = new AnalyzedPage();
        page.open(OFFER, Tokenizer.standard());
        WordPairs pairs = new WordPairs();
        pairs.read(page, 0, 0);
        ByteBuffer stored = ByteBuffer.allocate(Integer.BYTES * (2 + pairs.size()) + 1);
        stored.putInt(1).putInt(pairs.size());
        IntStream.range(0, pairs.size()).map(pairs::row).sorted().forEach(stored::putInt);
        stored.put((byte) 1);
        TaughtSpam older = TaughtSpam.NONE.withOlder(new ModelReader(stored.array(), stored.capacity()));
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        older.writeOlder(new ModelWriter(written));

        assertThat(written.toByteArray()).isEqualTo(stored.array());
        assertThat(changes(older, List.of(OFFER))).containsExactly(18);
        assertThat(changes(older.plus(List.of(), List.of(OFFER)), List.of(OFFER)))
                .containsExactly(0);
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
