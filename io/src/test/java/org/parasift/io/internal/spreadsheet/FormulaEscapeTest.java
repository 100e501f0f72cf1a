package org.parasift.io.internal.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FormulaEscapeTest {
    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+A1", "-2+3", "- item", "@user", "＝1", "\t=1", "\r\n=1", " =1", "'=1", "''-5"})
    void formulasAndWhatLooksEscapedGetAnApostrophe(String value) {
        assertThat(FormulaEscape.escape(value)).isEqualTo("'" + value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "'", "-", "+", "-:12", "-7", "+3,5", "-.5", "-1.5e-3", "'Tis", "a=b", "\nText"})
    void numbersAndTextStay(String value) {
        assertThat(FormulaEscape.escape(value)).isEqualTo(value);
        assertThat(FormulaEscape.unescape(value)).isEqualTo(value);
    }

    @Test
    void everyValueComesBackFromACellThatIsNoFormula() {
        Random random = new Random(1);
        for (int i = 0; i < 5000; i++) {
            String value = random.ints(random.nextInt(5), 0, 9)
                    .mapToObj(at -> "''=-+ \t5a".substring(at, at + 1))
                    .collect(Collectors.joining());
            String cell = FormulaEscape.escape(value);
            assertThat(FormulaEscape.isFormula(cell)).as(cell).isFalse();
            assertThat(FormulaEscape.unescape(cell)).isEqualTo(value);
        }
    }
}
