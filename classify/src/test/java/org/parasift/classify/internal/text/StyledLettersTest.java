package org.parasift.classify.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StyledLettersTest {
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        𝐄𝐚𝐫𝐧 $𝟓𝟎𝟎 👉          => Earn $500 👉
        𝑐𝑎𝑠ℎ 𝓬𝓪𝓼𝓱 ℭ𝔞𝔰𝔥 ℂ𝕒𝕤𝕙 𝚌𝚊𝚜𝚑 => cash cash Cash Cash cash
        𝐅ree                   => Free
        Ｗｉｎ　＄５０！          => Win $50!
        Ⓦⓘⓝ ⑤⓪ ⒲⒤⒩          => Win 50 win
        🅆🄸🄽 🅦🅘🅝 🆃🅾️🅿️       => WIN WIN TOP
        ꜰʀᴇᴇ ʙᴏɴᴜꜱ             => free bonus
        𝐍𝐇𝐊によると、２０人（ＡＰ） => NHKによると、２０人（ＡＰ）
        """)
    void styledLettersBecomePlain(String styled, String plain) {
        assertThat(StyledLetters.plain(styled)).isEqualTo(plain);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ＮＨＫによると、Ｇ７は２０日に会合を開いた。",
                "据新华社报道，ＡＰＥＣ会议１５日开幕！",
                "ⓒYonhap News ①② 🅿️",
                "Kyiv (pronounced ˈkɪjiu̯)，he said：yes",
                "5 m² ½ ™ ﬁ … 🇺🇦 \uD835"
            })
    void ordinaryUsesStay(String text) {
        assertThat(StyledLetters.plain(text)).isSameAs(text);
    }

    @Test
    void everyMathematicalCharacterIsOnePlainOneOrUnassigned() {
        IntStream.rangeClosed(0x1D400, 0x1D7FF).mapToObj(Character::toString).forEach(styled -> {
            assertThat(StyledLetters.plain(styled)).isEqualTo(Normalizer.normalize(styled, Normalizer.Form.NFKC));
        });
    }

    /** The sum is the same on every JDK. */
    @Test
    void theMappingIsFixed() {
        long sum = 0;
        for (int c = 0; c < 0x20000; c++) {
            sum = 31 * sum
                    + StyledLetters.plain(Character.toString(c).repeat(2)).hashCode();
        }
        assertThat(sum).isEqualTo(-2851048866826903496L);
    }
}
