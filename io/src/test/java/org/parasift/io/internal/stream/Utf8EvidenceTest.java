package org.parasift.io.internal.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class Utf8EvidenceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            windows-1252 | plain ASCII
            windows-1252 | THE CAFÉ’S OWNER
            windows-1252 | Gruß… an alle
            windows-1252 | « Un été », dit-il à São Paulo
            windows-1250 | Příliš žluťoučký kůň úpěl ďábelské ódy
            windows-1251 | Переговоры «В» и её условия
            IBM866       | Переговоры так и не начались в среду
            KOI8-R       | Переговоры не начались в среду
            windows-1253 | Οι συνομιλίες άρχισαν την Τετάρτη
            TIS-620      | รัฐมนตรีต่างประเทศพบกันที่กรุงเจนีวาเมื่อวันอังคาร
            GBK          | 两国外长星期二在日内瓦学习并讨论了停火问题。
            Shift_JIS    | 両国の外相は火曜日にジュネーブで会談した。
            EUC-KR       | 양국 외무장관은 화요일 제네바에서 만났다.
            """)
    void otherCharsetsAreNotTakenForUtf8(String name, String text) {
        Charset charset = Charset.forName(name);
        byte[] bytes = (text + "\n").repeat(20).getBytes(charset);
        Utf8Evidence evidence = Utf8Evidence.of(bytes, 0, bytes.length);
        assertThat(evidence.refutes(charset)).isFalse();
        assertThat(evidence.isSubstantial()).isFalse();
        assertThat(evidence.firstLine()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Iran’s", "café", "Переговоры не начались", "两国外长星期二在日内瓦讨论了停火问题"})
    void utf8IsFoundInAnyPieces(String text) {
        byte[] bytes = ("id\n" + text + "\n").getBytes(UTF_8);
        for (int cut = 0; cut < bytes.length; cut++) {
            Utf8Evidence evidence = Utf8Evidence.of(bytes, 0, cut);
            evidence.add(bytes, cut, bytes.length);
            assertThat(evidence.refutes(Charsets.WINDOWS_1252)).isTrue();
            assertThat(evidence.firstLine()).isEqualTo(2);
        }
    }
}
