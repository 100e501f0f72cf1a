package org.parasift.classify.internal.parts.safeguard;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordlistTest {
    @ParameterizedTest
    @CsvSource({"We went home, true", "Weź to, false", "Myślę tak, false"})
    void aLetterBeyondAsciiDoesNotEndAWord(String text, boolean hasPerson) {
        assertThat(Wordlist.PERSON.isIn(text)).isEqualTo(hasPerson);
    }
}
