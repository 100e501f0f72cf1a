package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;

class OutOfMemoryTest {
    @Test
    void aFileThatExhaustsTheHeapFailsAlone() throws IOException {
        InputStream exhausting = new InputStream() {
            @Override
            public int read() {
                throw new OutOfMemoryError("Java heap space");
            }

            @Override
            public int read(byte[] into, int offset, int length) {
                return read();
            }
        };
        InputDocuments.Opener files = name -> name.equals("export.html")
                ? new SequenceInputStream(stream("<html>" + "<p>The envoys met.</p>".repeat(100_000)), exhausting)
                : stream("The envoys met in Geneva.\n");
        try (InputDocuments documents =
                InputDocuments.of(List.of("export.html", "story.txt"), "", ReadSettings.DEFAULT, files)) {
            assertThat(((InputDocument.Failed) documents.next()).reason()).startsWith("export.html: out of memory");
            assertThat(documents.next()).isInstanceOf(InputDocument.Text.class);
        }
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
