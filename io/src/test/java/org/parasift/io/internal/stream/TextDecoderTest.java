package org.parasift.io.internal.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.markup.MarkupSource;

class TextDecoderTest {
    private static final Optional<Charset> UTF_8 = Optional.of(StandardCharsets.UTF_8);
    private static final byte[] WESTERN = "Z\u00FCrich, \u201Ccaf\u00E9\u201D".getBytes(Charsets.WINDOWS_1252);

    @Test
    void anotherCharsetIsReadOnlyIfItIsNamed() {
        TextDecoder strict = new TextDecoder(Optional.empty(), false);
        assertThatThrownBy(() -> strict.decodeFile(WESTERN, Optional.empty()))
                .hasMessageContainingAll("byte 0xFC at offset 1", "--encoding windows-1252");
        assertThat(strict.decodeFile(WESTERN, Optional.of(Charsets.WINDOWS_1252)))
                .isEqualTo("Z\u00FCrich, \u201Ccaf\u00E9\u201D");
    }

    @Test
    void noOptionIsSuggestedThatAByteOrderMarkOverrides() {
        byte[] marked = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF, 'a', (byte) 0xFC};
        assertThatThrownBy(() -> new TextDecoder(Optional.empty(), false).decodeFile(marked, Optional.empty()))
                .hasMessage(
                        "byte 0xFC at offset 4 (expected UTF-8; convert or remove these bytes, or replace them with --lenient)");
    }

    @Test
    void nulIsNoTextInAnyCharacterSet() {
        byte[] bytes = WESTERN.clone();
        bytes[7] = 0;
        assertThatThrownBy(() -> new TextDecoder(Optional.empty(), false).decodeFile(bytes, Optional.empty()))
                .isInstanceOf(MalformedDataException.class)
                .hasMessageContaining("byte 0xFC at offset 1");
        TextDecoder lenient = TextDecoder.replacing();
        assertThat(lenient.decodeFile(bytes, Optional.empty()))
                .startsWith("Z\uFFFDrich,\uFFFD")
                .doesNotContain("\0");
        assertThat(lenient.replaced()).isEqualTo(4);
    }

    @ParameterizedTest(name = "{0}: {1} replaced")
    @CsvSource({
        "61C3A9F09F9880, 0, aé😀",
        "EFBBBF61, 0, a",
        "61EFBBBF, 0, a\uFEFF",
        "6180, 1, a\uFFFD",
        "C0AF, 2, \uFFFD\uFFFD",
        "EDA080, 1, \uFFFD",
        "E282, 1, \uFFFD",
        "F09F98, 1, \uFFFD",
        "61FF62FE, 2, a\uFFFDb\uFFFD",
    })
    void lenientReplacesAndCounts(String hex, long replaced, String text) {
        TextDecoder decoder = TextDecoder.replacing();
        assertThat(decoder.decodeFile(HexFormat.of().parseHex(hex), UTF_8)).isEqualTo(text);
        assertThat(decoder.replaced()).isEqualTo(replaced);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "6180, 1, byte 0x80 at offset 1",
        "0D0A0A0D61E282, 4, byte 0xE2 at offset 5",
        "EFBBBFFF, 1, byte 0xFF at offset 3",
    })
    void strictNamesLineAndOffset(String hex, long line, String message) {
        assertThatThrownBy(() ->
                        new TextDecoder(UTF_8, false).decodeFile(HexFormat.of().parseHex(hex), UTF_8))
                .isInstanceOfSatisfying(
                        MalformedDataException.class, e -> assertThat(e.line()).isEqualTo(line))
                .hasMessageStartingWith(message + " (expected UTF-8;");
    }

    @ParameterizedTest
    @CsvSource({"6180", "610062", "E28099FF", "FFFE610000DC", "FEFF0061D8000062"})
    void everyRefusalIsKnownAsUndecodable(String hex) {
        TextDecoder strict = new TextDecoder(Optional.empty(), false);
        assertThatThrownBy(() -> strict.decodeFile(HexFormat.of().parseHex(hex), Optional.empty()))
                .matches(e -> IoMessages.problemOf(e).isUndecodable());
    }

    @Test
    void anUnavailableCharsetIsUndecodable() {
        byte[] page = "<meta charset=iso-8859-14><p>\u00F0".getBytes(StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> MarkupSource.decode(page, Optional.empty()))
                .matches(e -> IoMessages.problemOf(e).isUndecodable());
    }

    @Test
    void lenientEqualsTheJavaDecoderOnRandomBytes() {
        long seed = 20261121;
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 2000; round++) {
            byte[] bytes = new byte[random.nextInt(40)];
            random.nextBytes(bytes);
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = random.nextInt(3) == 0 ? (byte) "aÃ©â‚¬".charAt(random.nextInt(5)) : bytes[i];
            }
            assertThat(TextDecoder.replacing().decode(bytes, 0, bytes.length, 0))
                    .as("seed %d round %d", seed, round)
                    .isEqualTo(new String(bytes, StandardCharsets.UTF_8).replace('\0', '\uFFFD'));
        }
    }
}
