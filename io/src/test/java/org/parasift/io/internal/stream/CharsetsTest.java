package org.parasift.io.internal.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names of character sets mean what they mean to a browser. */
class CharsetsTest {
    @ParameterizedTest
    @CsvSource({
        "iso-8859-1, windows-1252",
        "US-ASCII, windows-1252",
        "' Latin1 ', windows-1252",
        "gb2312, GB18030",
        "utf-16, UTF-16LE",
        "shift_jis, windows-31j",
        "euc-kr, x-windows-949",
        "utf8, UTF-8",
        "macintosh, x-MacRoman",
        "x-user-defined,",
        "no such set,",
        "'',"
    })
    void labelsAreThoseOfTheStandard(String label, String name) {
        assertThat(Charsets.ofLabel(label).map(Charset::name).orElse(null)).isEqualTo(name);
    }

    /** Signs that Windows added and browsers read; Java's own {@code EUC-JP} lacks 457 of them. */
    @Test
    void numbersInCirclesAreReadInEucJp() {
        byte[] bytes = {(byte) 0xAD, (byte) 0xA1, (byte) 0xAD, (byte) 0xEA, (byte) 0xB0, (byte) 0xA1};
        assertThat(new String(bytes, Charsets.ofLabel("euc-jp").orElseThrow())).isEqualTo("\u2460\u3231\u4E9C");
    }

    @ParameterizedTest
    @CsvSource({"utf-16, UTF-8", "UTF-16BE, UTF-8", "x-user-defined, windows-1252", "koi8-r, KOI8-R"})
    void aPageIsNotBelievedThatItIsInUtf16(String label, String name) {
        assertThat(Charsets.ofMeta(label).map(Charset::name)).contains(name);
    }
}
