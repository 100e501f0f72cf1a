package org.parasift.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the first and last character of each length and their neighbours (Unicode Standard, table 3-7). */
class Utf8Test {
    /** Each case lists the bytes, their first character and its length in bytes. */
    @ParameterizedTest
    @CsvSource({
        "00, 0, 1",
        "7F41, 7F, 1",
        "80, FFFD, 1",
        "C1BF, FFFD, 1",
        "C280, 80, 2",
        "DFBF41, 7FF, 2",
        "C27F, FFFD, 1",
        "C2C0, FFFD, 1",
        "E09F80, FFFD, 1",
        "E0A080, 800, 3",
        "E18080, 1000, 3",
        "ED9FBF, D7FF, 3",
        "EDA080, FFFD, 1",
        "EE8080, E000, 3",
        "EFBFBF, FFFF, 3",
        "E282, FFFD, 2",
        "E28241, FFFD, 2",
        "F08F8080, FFFD, 1",
        "F0908080, 10000, 4",
        "F09F98, FFFD, 3",
        "F48FBFBF, 10FFFF, 4",
        "F4908080, FFFD, 1",
        "F5808080, FFFD, 1"
    })
    void decodesValidAndMalformedSequences(String hex, String codePoint, int length) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        long step = Utf8.decode(bytes, 0, bytes.length);
        assertThat(Utf8.codePoint(step)).isEqualTo(Integer.parseInt(codePoint, 16));
        assertThat(Utf8.length(step)).isEqualTo(length);
    }
}
