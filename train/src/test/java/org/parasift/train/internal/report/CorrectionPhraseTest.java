package org.parasift.train.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CorrectionPhraseTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Turkey threatens to leave NATO   | Turkey threatens to leave NATO's command.  | true
            Turkey threatens to leave NATO   | Talks ended.Turkey threatens to leave NATO | true
            Turkey threatens to leave _NATO_ | Turkey threatens to leave NATO in May.     | true
            Turkey threatens to leave NATO   | Turkey threatens to leave the talks.       | false
            """)
    void matchesWhatItsRuleWouldMatch(String paragraph, String other, boolean matches) {
        assertThat(CorrectionPhrase.of(paragraph).orElseThrow().occursIn(other)).isEqualTo(matches);
    }
}
