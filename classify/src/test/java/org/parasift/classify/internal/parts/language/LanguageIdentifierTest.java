package org.parasift.classify.internal.parts.language;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

class LanguageIdentifierTest {
    /** The texts are model-written. {@code und} marks short or mixed texts, and languages without a profile. */
    @ParameterizedTest
    @CsvFileSource(resources = "language-samples.txt", delimiter = '|')
    void identifiesTheLanguageOrGivesNoAnswer(String language, String text) {
        assertThat(LanguageIdentifier.identify(text)).isEqualTo(language);
    }
}
