package org.parasift.io.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which character set a page is read in. */
class MarkupSourceTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "UTF-8 => <p>Göteborg, 陶喆</p>",
                "UTF-8 => <meta charset=utf-16><p>Göteborg</p>",
                "UTF-8 => <meta charset=iso-8859-1><p>Göteborg</p>",
                "UTF-8 => <!-- <meta charset=koi8-r> --><script>'<meta charset=koi8-r>'</script><p>Göteborg</p>",
                "windows-1252 => <meta charset='iso-8859-1'><p>“Göteborg”</p>",
                "windows-1251 => <meta http-equiv=Content-Type content='text/html;"
                        + " charset=windows-1251'><p>Министры</p>",
                "UTF-8 => <meta charset=gb2312><p>两国外长举行会谈</p>",
                "UTF-8 => <meta charset=euc-kr><p>외교장관 회담</p>",
                "UTF-8 => <meta charset=big5><p>兩國外長\uFFFD</p>",
                "UTF-8 => <?xml version='1.0' encoding='Shift_JIS'?><text>外相会談</text>",
                "EUC-KR => <meta charset=euc-kr><p>외교장관 회담</p>",
                "ISO-2022-JP => <meta charset=iso-2022-jp><p>外相会談</p>",
                "GBK => <meta charset=gb2312><p>陶喆</p>",
                "UTF-16LE => <p>Göteborg</p>",
                "windows-1251 => <?xml version='1.0' encoding='windows-1251'?><text>Министры</text>",
            })
    void thePageSaysWhatItIsIn(String charset, String page) {
        byte[] bytes = page.getBytes(Charset.forName(charset));
        assertThat(MarkupSource.decode(bytes, Optional.empty())).isEqualTo(new MarkupSource(page, 0));
    }

    @Test
    void theCharacterSetMayStandBehindALongScript() {
        String page = "<script>" + "var x;".repeat(30_000) + "</script><meta charset=windows-1251><p>Министры</p>";
        assertThat(MarkupSource.decode(page.getBytes(Charset.forName("windows-1251")), Optional.empty())
                        .text())
                .isEqualTo(page);
    }

    @Test
    void aByteOrderMarkCountsMoreThanTheServerAndTheServerMoreThanThePage() {
        String page = "<meta charset=koi8-r><p>Göteborg</p>";
        Charset western = Charset.forName("windows-1252");
        assertThat(MarkupSource.decode(page.getBytes(western), Optional.empty(), western.name())
                        .text())
                .isEqualTo(page);
        byte[] marked = ("\uFEFF" + page).getBytes(StandardCharsets.UTF_8);
        assertThat(MarkupSource.decode(marked, Optional.of(western)).text()).isEqualTo(page);
    }

    @Test
    void utf8OverridesTheServerButNotTheUser() {
        String page = "<p>两国外长举行会谈";
        byte[] bytes = page.getBytes(StandardCharsets.UTF_8);
        Charset chinese = Charset.forName("GBK");
        assertThat(MarkupSource.decode(bytes, Optional.empty(), chinese.name()).text())
                .isEqualTo(page);
        assertThat(MarkupSource.decode(bytes, Optional.of(chinese)).text()).isEqualTo(new String(bytes, chinese));
    }

    @Test
    void utf8IsRecognizedInAPageThatIsCutOff() {
        String page = "<meta charset=gb2312><p>两国外长周二在马斯喀特举行会谈";
        byte[] bytes = (page + "。").getBytes(StandardCharsets.UTF_8);
        assertThat(MarkupSource.decode(Arrays.copyOf(bytes, bytes.length - 1), Optional.empty()))
                .isEqualTo(new MarkupSource(page + "\uFFFD", 1));
    }

    @Test
    void aPageThatIsNotUtf8MustSayWhatItIs() {
        byte[] bytes = "<p>\nGöteborg</p>".getBytes(Charset.forName("windows-1252"));
        assertThat(MarkupSource.decode(bytes, Optional.empty()).problem())
                .hasValueSatisfying(problem -> assertThat(problem.line()).isEqualTo(2));
        byte[] cutOff = Arrays.copyOf("<p>Gö".getBytes(StandardCharsets.UTF_8), 5);
        assertThat(MarkupSource.decode(cutOff, Optional.empty()).problem()).isEmpty();
    }

    @Test
    void whatCannotBeDecodedIsCounted() {
        byte[] bytes = "<p>Göteborg \u0001 陶喆</p>".getBytes(StandardCharsets.UTF_8);
        bytes[13] = (byte) 0xFF;
        assertThat(MarkupSource.decode(bytes, Optional.empty()).replaced()).isEqualTo(1);
    }
}
