package org.parasift.io.internal.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WindowsCharsetTest {
    @Test
    void latin1ReadsAndRestoresEveryByte() {
        byte[] bytes = new byte[255];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (i + 1);
        }
        Optional<Charset> latin1 = Charsets.ofLabel("latin1");
        String text = new TextDecoder(latin1, false).decodeFile(bytes, latin1);
        assertThat(text).contains("\u20AC\u0081");
        assertThat(text.getBytes(Charsets.withControls(latin1.orElseThrow()))).isEqualTo(bytes);
    }

    @Test
    void aByteThatTheCharsetLacksIsReportedWithItsName() {
        Optional<Charset> greek = Charsets.ofLabel("windows-1253");
        assertThatThrownBy(() -> new TextDecoder(greek, false).decodeFile(new byte[] {'a', (byte) 0xD2}, greek))
                .hasMessageContaining("expected windows-1253");
    }
}
