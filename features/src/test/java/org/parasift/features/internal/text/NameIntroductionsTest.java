package org.parasift.features.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.features.internal.family.CohesionColumns;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.learned.Lexicon;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

class NameIntroductionsTest {
    private static final String[] WORDS = {"iraq", "atallah", "hazem", "jones"};
    private static final float[] IDF = {1, 7, 6, 5};

    /** Checks the second paragraph's columns: the rarest unintroduced name, their count, and the rarest speaker. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "The troops left the country in the early morning hours. | But Atallah did not know that the troops had left. | 7 | 1 | 0",
                "The troops left the country in the early morning hours. | That was too late, Atallah said on the next day. | 7 | 1 | 7",
                "The troops left the country in the early morning hours. | Atallah said that it was too late for the country. | 7 | 1 | 7",
                "The troops left the country in the early morning hours. | Jones was late, and nobody in the country knew it. | 0 | 0 | 0",
                "The troops left, said Hazem Atallah, a retired officer.  | That was too late, Atallah said on the next day. | 0 | 0 | 0",
                "The troops left the country in the early morning hours. | That was too late, Hazem Atallah said on the next day. | 0 | 0 | 0",
                "The troops left the country in the early morning hours. | They left Iraq before Jones knew of it, he told us. | 5 | 2 | 0",
                "The troops left the country in the early morning hours. | That was too late, he said. Jones and the others did not know. | 0 | 0 | 0",
                "The troops left, said Hazem Atallah, a retired officer.  | That was too late, he said on the next day to Atallah's friends. | 0 | 0 | 0",
                "The troops left the country in the early morning hours. | Atallah said so | 0 | 0 | 0",
            })
    void detectsNamesWithoutIntroduction(String first, String second, float alone, float count, float speaks) {
        Extractor extractor =
                new Recipe(Set.of(), List.of(new CohesionColumns()), Weighting.BINARY).compile(knowledge());
        AnalyzedPage page = new AnalyzedPage();
        page.open(Article.of("a", List.of(first, second)), extractor.tokenizer());
        float[] row = new float[extractor.columns().size()];
        extractor.fill(page, 1, row);
        assertThat(Arrays.copyOfRange(row, row.length - 3, row.length)).containsExactly(alone, count, speaks);
    }

    private static Knowledge knowledge() {
        long[] keys = new long[WORDS.length];
        for (int i = 0; i < keys.length; i++) {
            AnalyzedPage page = new AnalyzedPage();
            page.open(WORDS[i], Tokenizer.standard());
            keys[i] = Stemmer.key(page.text().chars(), page.text().tokens(), 0);
        }
        return Knowledge.NONE.with(Lexicon.learned(9, keys, IDF, new float[0][]));
    }
}
