package org.parasift.features.internal.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.token.Tokenizer;

class VectorSumTest {
    /** The last table has more rows than {@link DecodedRows} keeps. */
    @ParameterizedTest
    @CsvSource({"20, 1", "20, 7", "2000, 4096"})
    void equalsAddingOneRowAtATime(int rows, int dimensions) {
        SplittableRandom random = new SplittableRandom(dimensions);
        List<String> words = IntStream.range(0, rows).mapToObj(row -> "w" + row).toList();
        VectorTable table = VectorTable.of(
                words, words.stream().map(_ -> vector(dimensions, random)).toList());
        AnalyzedPage page = new AnalyzedPage();

        for (int length = 0; length < 120; length++) {
            String sample = random.ints(length, 0, rows + 2) // two are unknown
                    .mapToObj(row -> "w" + row)
                    .collect(Collectors.joining(" "));
            page.open(sample, Tokenizer.standard());
            ArticleText text = page.text();
            float[] expected = new float[1 + dimensions];
            table.subwords()
                    .split(text.chars(), text.tokens(), 0, length, (row, _, _) -> table.add(row, 1, expected, 1));

            float[] sum = new float[1 + dimensions];
            page.vectorSum().write(table, page.entries(), 0, length, sum, 1);

            assertThat(sum).as(sample).isEqualTo(expected);
        }
    }

    private static float[] vector(int dimensions, SplittableRandom random) {
        float[] vector = new float[dimensions];
        for (int i = 0; i < dimensions; i++) {
            vector[i] = random.nextFloat(-1, 1);
        }
        return vector;
    }
}
