package org.parasift.io.internal.press.article;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PressDateTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "March 4, 2031 Tuesday 11:21 AM GMT",
                "Mar. 4th, 2031",
                "4 March 2031",
                "04-Mar-2031",
                "Dienstag 4. März 2031",
                "4 Ma\u0308rz 2031",
                "Politique, mardi 4 mars 2031 1820 mots, p. 12",
                "4 de marzo de 2031",
                "4 марта 2031 г.",
                "2031 年 3 月 4 日",
                "2031年03月04日 08:30",
                "2031년 3월 4일",
                "4 3월 2031",
                "2031. 3. 4.",
                "2031-03-04",
                "04.03.2031",
                "4\u00A0maart\u00A02031"
            })
    void aDayIsReadInAnyLanguage(String written) {
        assertThat(PressDate.iso(written)).contains("2031-03-04");
    }

    @ParameterizedTest
    @CsvSource({"14/03/2031, 2031-03-14", "03/14/2031, 2031-03-14", "3/3/2031, 2031-03-03", "1er juil. 2031, 2031-07-01"
    })
    void theOnlyPossibleReadingIsTaken(String written, String iso) {
        assertThat(PressDate.iso(written)).contains(iso);
    }

    @ParameterizedTest
    @CsvSource({
        "4 listopada 2031, 2031-11-04",
        "4 lis 2031 r., 2031-11-04",
        "30 lip 2031, 2031-07-30",
        "30. lip 2031., 2031-06-30",
        "4. listopada 2031., 2031-10-04",
        "4. listopadu 2031, 2031-11-04"
    })
    void dotsTellPolishMonthsFromCroatianAndCzechOnes(String written, String iso) {
        assertThat(PressDate.iso(written)).contains(iso);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "03/04/2031",
                "30. lip 2031",
                "4. srp 2031.",
                "March 2031",
                "Spring 2031",
                "3-9 March 2031",
                "March 3-9, 2031",
                "March 3, 2031 - March 9, 2031",
                "30 February 2031",
                "4 jui 2031",
                "4.3.31",
                ""
            })
    void nothingIsGuessed(String written) {
        assertThat(PressDate.iso(written)).isEmpty();
    }
}
