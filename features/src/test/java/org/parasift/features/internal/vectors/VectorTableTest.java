package org.parasift.features.internal.vectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

class VectorTableTest {
    private static final VectorTable TABLE = VectorTable.of(
            List.of("War", "peace", "战争"),
            List.of(new float[] {3, 0, 0}, new float[] {0, 0, -4}, new float[] {0, 1, 0}));

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '"',
            value = {
                "Ceasefire => ▁cease fire",
                "ceasefires in 2024 => ▁cease fires",
                "fire => ▁fire",
                "L’Ukraine => ▁l ▁ukraine",
                "乌克兰战争 => 乌克兰 战争",
                "战 争 => 战",
            })
    void splitsByLongestMatch(String text, String expected) {
        List<String> entries = List.of("▁cease", "fire", "fires", "▁fire", "▁l", "▁ukraine", "乌克兰", "战", "战争");
        Subwords subwords = new Subwords(
                KeyTable.of(entries.stream().mapToLong(Subwords::key).toArray()), true);
        Tokens tokens = new Tokens();
        Tokenizer.standard().tokenize(text, 0, text.length(), tokens);
        List<String> found = new ArrayList<>();
        subwords.split(text.toCharArray(), tokens, 0, tokens.size(), (row, start, end) -> found.add(entries.get(row)));
        assertThat(String.join(" ", found)).isEqualTo(expected);
    }

    @Test
    void textVectorIsTheNormalizedSumOfItsWords() {
        assertThat(dense(new VectorColumns(TABLE), "WAR and Peace"))
                .containsExactly(new float[] {0.6f, 0, -0.8f}, within(1e-6f));
        assertThat(dense(new VectorColumns(TABLE, 2, true), "一场战争")).containsExactly(0, 2, 0);
        assertThat(dense(new VectorColumns(TABLE), "warm peaceful")).containsExactly(0, 0, 0);
    }

    @Test
    void nonNegativeVectorsSplitEachDimension() {
        assertThat(dense(new VectorColumns(TABLE, 1, false), "war peace"))
                .containsExactly(new float[] {0.6f, 0, 0, 0, 0, 0.8f}, within(1e-6f));
    }

    @Test
    void linearModelsReadTheValues() {
        FeatureBuffer vector = new FeatureBuffer();
        KeyNames names = new KeyNames();
        Extractor extractor = recipe(new VectorColumns(TABLE)).compile();
        extractor.extract(open("peace"), 0, vector);
        extractor.extract(open("peace"), 0, names);
        assertThat(vector.size()).isEqualTo(1);
        assertThat(names.name(vector.key(0))).isEqualTo("vector:2");
        assertThat(vector.value(0)).isEqualTo(-1);
    }

    @Test
    void recipeWithCustomTableRoundTripsOnlyWithThatTable() {
        Recipe recipe = recipe(new VectorColumns(TABLE, 0.5, false));
        assertThat(Recipe.parse(recipe.toString(), List.of(VectorTable.parse(TABLE.toBytes()))))
                .isEqualTo(recipe);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Recipe.parse(recipe.toString()))
                .withMessageContaining("recipe line 3: vector table '" + TABLE.name());
    }

    @Test
    void rejectsEveryTruncation() {
        byte[] bytes = TABLE.toBytes();
        for (int length = 0; length < bytes.length; length++) {
            byte[] truncated = Arrays.copyOf(bytes, length);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> VectorTable.parse(truncated))
                    .withMessageStartingWith("invalid vector table");
        }
    }

    private static Recipe recipe(VectorColumns family) {
        return new Recipe(Set.of(), List.of(family), Weighting.BINARY);
    }

    private static AnalyzedPage open(String text) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(text, Tokenizer.standard());
        return page;
    }

    private static float[] dense(VectorColumns family, String text) {
        float[] values = new float[family.columns().size()];
        recipe(family).compile().fill(open(text), 0, values);
        return values;
    }
}
