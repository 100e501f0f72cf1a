package org.parasift.classify.internal.parts.template;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.Template.Match;

class TemplateKeysTest {
    private static long key(Match match, String line) {
        TemplateKeys keys = new TemplateKeys();
        keys.open(line, 0, line.length());
        return keys.key(match);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ~ ", quoteCharacter = '`', textBlock = """
            WORDS ~ Watch on Deadline ~ WATCH ON DEADLINE!
            WORDS ~ Updated 3 hours ago ~ Updated 12 hours ago
            WORDS ~ Published 2024-03-01 10:15 ~ Published 7.11.2025
            WORDS ~ 2024-03-01 10:15 ~ 7.11.2025
            WORDS ~ Posted on the 3rd at 10am ~ Posted on the 21st at 4pm
            WORDS ~ 发布于2024年3月1日 ~ 发布于2025年11月17日
            NAMES ~ By Ann Lee ~ By Jean-Paul Van Dam
            NAMES ~ Reporting by Ann Lee in Rome ~ Reporting by Bo Chan in New Delhi
            NAMES ~ Ann Lee contributed to this report. ~ Carl M. Diaz contributed to this report.
            NAMES ~ Write to Ann Lee at ann@paper.example ~ Write to Bo Chan at bo.chan@paper.example
            NAMES ~ Published March 3, 2024 ~ Published Friday, June 21, 2025
            NAMES ~ Publicado el 3 de marzo de 2024 ~ Publicado el 21 de junio de 2025
            NAMES ~ Опубликовано 3 марта 2024 года ~ Опубликовано 21 июня 2025 года
            PREFIX ~ Baca juga: Harga beras naik ~ BACA JUGA : Banjir di Jakarta
            PREFIX ~ 责任编辑：王明 ~ 责任编辑：李小华
            PREFIX ~ ये भी पढ़ेंः आज का मौसम ~ ये भी पढ़ेंः दिल्ली में बारिश
            """)
    void linesMatch(Match match, String one, String other) {
        assertThat(key(match, one)).isNotEqualTo(TemplateKeys.NONE).isEqualTo(key(match, other));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ~ ", quoteCharacter = '`', textBlock = """
            WORDS ~ Watch on Deadline ~ Watch on Variety
            WORDS ~ Read more ~ Read more about it
            NAMES ~ By Ann Lee ~ With Ann Lee
            NAMES ~ By Ann Lee and Bo Chan ~ North Korea and China
            NAMES ~ Russia killed 3 people and injured 12 ~ Russia killed 3 soldiers, lost 12
            PREFIX ~ Read more: Talks stall ~ Read also: Talks stall
            """)
    void linesDiffer(Match match, String one, String other) {
        assertThat(key(match, one)).isNotEqualTo(key(match, other));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " ~ ", quoteCharacter = '`', textBlock = """
            WORDS ~ * * *
            WORDS ~ $40
            WORDS ~ 1,250,000
            WORDS ~ 2019 56kg 0.6%
            NAMES ~ nothing here is a name
            NAMES ~ 12 34
            PREFIX ~ Read more:
            PREFIX ~ Cease-fire talks stall
            PREFIX ~ At 10:15 the talks began
            PREFIX ~ The minister told reporters in the capital on Monday: no deal
            """)
    void linesHaveNoKey(Match match, String line) {
        assertThat(key(match, line)).isEqualTo(TemplateKeys.NONE);
    }
}
