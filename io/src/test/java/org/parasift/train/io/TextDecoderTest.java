package org.parasift.train.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class TextDecoderTest {
    private static final byte[] WESTERN = "Z\u00FCrich, \u201Ccaf\u00E9\u201D".getBytes(Charsets.WINDOWS_1252);

    @Test
    void westernTextIsRecognised() {
        TextDecoder strict = new TextDecoder(true, false);
        assertThat(strict.decodeFile(WESTERN, Optional.empty())).isEqualTo("Z\u00FCrich, \u201Ccaf\u00E9\u201D");
        assertThat(strict.guessed()).isTrue();
    }

    @Test
    void nulIsNoTextInAnyCharacterSet() {
        byte[] bytes = WESTERN.clone();
        bytes[7] = 0;
        assertThatThrownBy(() -> new TextDecoder(true, false).decodeFile(bytes, Optional.empty()))
                .isInstanceOf(MalformedDataException.class)
                .hasMessageContaining("byte 0xFC at offset 1");
        TextDecoder lenient = new TextDecoder(true, true);
        assertThat(lenient.decodeFile(bytes, Optional.empty()))
                .startsWith("Z\uFFFDrich,\uFFFD")
                .doesNotContain("\0");
        assertThat(lenient.replaced()).isEqualTo(4);
    }
}
