package org.parasift.classify.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChunkedBufferTest {
    @Test
    void writesAcrossChunksKeepEveryByte() throws IOException {
        Random random = new Random(1);
        byte[] bytes = new byte[7_000_000];
        random.nextBytes(bytes);
        ChunkedBuffer buffer = new ChunkedBuffer();
        for (int at = 0; at < bytes.length; ) {
            buffer.write(bytes[at++]);
            int length = Math.min(bytes.length - at, random.nextInt(1 << random.nextInt(20)));
            buffer.write(bytes, at, length);
            at += length;
        }
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        buffer.writeTo(copy);
        assertThat(buffer.size()).isEqualTo(bytes.length);
        assertThat(copy.toByteArray()).isEqualTo(bytes);
    }
}
