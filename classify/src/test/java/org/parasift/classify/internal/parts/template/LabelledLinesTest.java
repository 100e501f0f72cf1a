package org.parasift.classify.internal.parts.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.text.OneWayHash;

/** What a model stores of a line still matches it, and does not quote it. */
class LabelledLinesTest {
    private final TemplateKeys keys = new TemplateKeys();
    private final OneWayHash hash = new OneWayHash();

    @Test
    void theOneWayHashIsSha256() {
        assertThat(hash.of(0, 0)).isEqualTo(0x374708fff7719dd5L);
    }

    @Test
    void linesOfFormatVersion9AreFoundAndFurtherTuningHashesThem() throws IOException {
        keys.open("Read more");
        byte[] stored = ByteBuffer.allocate(14)
                .putInt(1)
                .putLong(keys.key(Match.WORDS))
                .put((byte) 1)
                .array();
        PageTuning older = read(stored);
        PageTuning further =
                read(bytes(older.plus(PageTuning.of(List.of("Sign up"), List.of(), OptionalDouble.of(1)))));

        assertThat(bytes(older)).isEqualTo(stored);
        assertThat(older.isLabelled("Read more", true, keys, hash)).isTrue();
        assertThat(further.isOneWay()).isTrue();
        assertThat(further.isForTextOnly(1)).isTrue();
        assertThat(List.of("Read more", "Sign up", "Talks resume"))
                .filteredOn(line -> further.isLabelled(line, true, keys, hash))
                .containsExactly("Read more", "Sign up");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "WORDS | Call us on 555 0142. | Call us on 000 0000.",
                "WORDS | 2024-03-17 | 0000-00-00",
                "NAMES | Reporting by Ann Lee, 4 May | Reporting by Name Name, 0 Name",
                "NAMES | Ann Lee writes about defence: ann@news.example | Name Name writes about defence: @name",
                "PREFIX | Read also: Ann wins | Read also: xxxxxxxx"
            })
    void aMaskedLineHasTheSameKey(Match match, String line, String masked) {
        keys.open(line);
        long key = keys.key(match);
        assertThat(keys.masked(match)).isEqualTo(masked);
        keys.open(masked);
        assertThat(keys.key(match)).isEqualTo(key);
    }

    private static PageTuning read(byte[] bytes) {
        return PageTuning.read(new ModelReader(bytes, bytes.length));
    }

    private static byte[] bytes(PageTuning lines) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        lines.write(new ModelWriter(bytes));
        return bytes.toByteArray();
    }
}
