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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-3.5%",
                "+3,5 %",
                "-1,234.50",
                "-1.234.567,5",
                "-1\u00A0234,50 €",
                "-1'234.50",
                "-1,23,456",
                "-$5.20",
                "-€ 7",
                "-0.12345"
            })
    void amountsStayAndAreAlsoReadWithAnApostrophe(String amount) {
        assertThat(FormulaEscape.escape(amount)).isEqualTo(amount);
        assertThat(FormulaEscape.unescape(amount)).isEqualTo(amount);
        assertThat(FormulaEscape.unescape("'" + amount)).isEqualTo(amount);
        assertThat(FormulaEscape.unescape(FormulaEscape.escape("'" + amount))).isEqualTo("'" + amount);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-3%+A1", "-$A$1", "-$1:$2", "-1,234-5", "-5%%", "-1\t234", "+49 30 1234567", "-5 USD", "=5%"})
    void whatOnlyResemblesAnAmountGetsAnApostrophe(String value) {
        assertThat(FormulaEscape.escape(value)).isEqualTo("'" + value);
    }

    @Test
    void everyValueComesBackFromACellThatIsNoFormula() {
        Random random = new Random(1);
        for (int i = 0; i < 5000; i++) {
            String value = random.ints(random.nextInt(5), 0, 11)
                    .mapToObj(at -> "''=-+ \t5a%$".substring(at, at + 1))
                    .collect(Collectors.joining());
            String cell = FormulaEscape.escape(value);
            assertThat(FormulaEscape.isFormula(cell)).as(cell).isFalse();
            assertThat(FormulaEscape.unescape(cell)).isEqualTo(value);
        }
    }
}
