package org.parasift.train.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeveralLabelsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '/',
            value = {
                "sport / world / sport;world / sport;world",
                "a|b / b|c / a | c / a|b",
                "a, b / b, a / c / a, b",
                // a comma alone is part of a name
                "food, drink / travel / sport / none",
                "arms, other / trade, other / other / none",
                "on-topic / spam / ; / none"
            })
    void partsThatAreLabelsElsewhereAreLabels(String one, String two, String three, String found) {
        List<String> labels = List.of(one, two, three);
        assertThat(find(labels).orElse("none")).isEqualTo(found);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sport#world",
                "sport#rare",
                "Rare; Sport",
                "sport/world",
                "sport + world",
                "['x', 'y']",
                "['x' 'y']",
                "[\"x\",\"y\"]",
                "('x', 'y')",
                "{'x', 'y'}",
                "c(\"x\", \"y\")",
                "{x,y}",
                "[x, y]",
                "[3 7]",
                "{\"choices\": [\"x\", \"y\"]}",
                "__label__x __label__y"
            })
    void combinationsAreFound(String cell) {
        List<String> labels = List.of("sport", "world", SeveralLabels.unwrap(cell));
        assertThat(find(labels)).contains(cell);
    }

    @Test
    void punctuationInANameIsNotACombination() {
        List<String> labels = List.of(
                "C", "C#", "C++", "Sci/Tech", "Tech", "FOOD#PRICE", "FOOD#TASTE", "WINE#PRICE", "WINE#TASTE", "(0, 5]");
        assertThat(find(labels)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '/',
            quoteCharacter = '`',
            value = {
                "['food, drink'] / food, drink",
                "[\"women's\"] / women's",
                "('sport',) / sport",
                "['a', 'a'] / a",
                "[3] / 3",
                "[] / ``",
                "[deleted] / [deleted]",
                "(none) / (none)"
            })
    void aListOfOneIsThatLabel(String cell, String label) {
        assertThat(SeveralLabels.unwrap(cell)).isEqualTo(label);
    }

    private static Optional<String> find(List<String> labels) {
        return labels.stream().filter(SeveralLabels.among(labels)).findFirst();
    }
}
