package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.io.document.Document;
import org.parasift.io.document.ReadOptions;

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
        Documents.Opener files = name -> name.equals("export.html")
                ? new SequenceInputStream(stream("<html>" + "<p>The envoys met.</p>".repeat(100_000)), exhausting)
                : stream("The envoys met in Geneva.\n");
        try (Documents documents = Documents.of(List.of("export.html", "story.txt"), "", ReadOptions.DEFAULT, files)) {
            assertThat(((Document.Failed) documents.next()).reason()).startsWith("export.html: out of memory");
            assertThat(documents.next()).isInstanceOf(Document.Text.class);
        }
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
