package org.parasift.classify.internal.parts.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MojibakeTest {
    private static boolean isGarbled(String text) {
        return Mojibake.isGarbled(text.toCharArray(), 0, text.length(), 0.01);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UTF-8        | ISO-8859-1   | Правительство открыло границу
            UTF-8        | windows-1251 | Правительство открыло границу
            UTF-8        | windows-1252 | 两国代表周三在首都会面
            UTF-8        | windows-1252 | Le président a été réélu après une dernière élection
            windows-1251 | ISO-8859-1   | Правительство открыло границу
            windows-1251 | UTF-8        | Правительство открыло границу
            GBK          | ISO-8859-1   | 两国代表周三在首都会面，讨论争议海域的捕鱼安排
            """)
    void detectsAWrongCharset(String written, String read, String text) {
        assertThat(isGarbled(text)).isFalse();
        assertThat(isGarbled(new String(text.getBytes(Charset.forName(written)), Charset.forName(read))))
                .isTrue();
    }

    /** Each has pairs of characters that are also UTF-8 sequences. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "„Zu Fuß“, sagte er, „ist es größer, schöner und überhaupt müheloser.“",
                "PŘÍŠTÍ týden přijíždějí další zástupci českých měst",
                "Він сказав, що Київ і Львів підпишуть угоду. Ці рішення відомі всім.",
                "Þá sögðu þau að það væri ótrúlegt að sjá þjóðina á þessu ári."
            })
    void acceptsCorrectText(String text) {
        assertThat(isGarbled(text)).isFalse();
    }
}
