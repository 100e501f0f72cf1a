package org.parasift.features.internal.column;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.features.internal.family.FeatureColumns;
import org.parasift.features.internal.recipe.Recipe;

class FeatureColumnTest {
    private static final FeatureColumn PRICE = learn("10|20|90");

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            value = {
                "sport|world|sport|money => CATEGORIES",
                "New York|New York|New York|Oslo|Oslo|Oslo => CATEGORIES",
                "0|1|1.0|0 => CATEGORIES",
                "late goal wins|rates rise again|talks fail => TEXT",
                "1|2.5|-3e2|NA|| => NUMBERS",
                "1|2|3|unknown => NUMBERS",
                "1,200|35|2,400,000 => NUMBERS",
                "1,200|3,5|7 => COMMA_NUMBERS",
                "|NaN => CATEGORIES"
            })
    void theValuesDecideTheKind(String cells, FeatureColumn.Kind kind) {
        assertThat(learn(cells).kind()).isEqualTo(kind);
    }

    @Test
    void aNumberLiesBetweenTwoKnots() {
        assertThat(features(PRICE, "15"))
                .containsExactly(
                        entry("column:c=15", 1.0),
                        entry("column:c", 0.25),
                        entry("column:c~10", 0.5),
                        entry("column:c~20", 0.5));
        assertThat(features(PRICE, "1e30")).containsEntry("column:c", 1.0).containsEntry("column:c~90", 1.0);
        assertThat(features(PRICE, "-4")).containsOnlyKeys("column:c=-4", "column:c~10");
        assertThat(features(PRICE, "free")).containsOnlyKeys("column:c=free");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " = ",
            value = {
                "15 = 15.0",
                "15.5 = 15,5",
                "1200 = 1,200",
                "1200.5 = 1.200,5",
                "0 = -0.0",
                "NA = null",
                "TRUE = true"
            })
    void aCellMeansTheSameWhicheverProgramSavedIt(String one, String other) {
        assertThat(features(PRICE, one)).isEqualTo(features(PRICE, " " + other + " "));
    }

    @Test
    void theTrainingValuesSettleAnAmbiguousComma() {
        assertThat(features(learn("1,5|2,5|3,5"), "1,200")).containsKey("column:c=1.2");
    }

    @Test
    void aNameMatchesInAnyCaseUnlessTwoDo() {
        assertThat(FeatureColumn.find("head_line", Map.of(" Head Line", "a"))).contains("a");
        assertThat(FeatureColumn.find("desk", Map.of("desk", "a", "Desk", "b"))).contains("a");
        assertThat(FeatureColumn.find("desk", Map.of("DESK", "a", "Desk", "b"))).isEmpty();
        assertThat(FeatureColumn.find("%", Map.of("#", "a"))).isEmpty();
    }

    @Test
    void aRecipeStoresAnyNameAndKnot() {
        Recipe recipe = Recipe.texts()
                .with(new FeatureColumns(List.of(
                        FeatureColumn.learn("norm=l2; a:b, \\n é", List.of("-1e-9", "0.1", "3e20")),
                        FeatureColumn.learn("words", List.of("a")))));
        assertThat(Recipe.parse(recipe.toString(), List.of())).isEqualTo(recipe);
    }

    private static FeatureColumn learn(String cells) {
        return FeatureColumn.learn("c", List.of(cells.split("\\|", -1)));
    }

    private static Map<String, Double> features(FeatureColumn column, String cell) {
        Map<String, Double> features = new LinkedHashMap<>();
        column.features(cell, features::put);
        return features;
    }
}
