package org.parasift.io.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.text.ParagraphSplitter;

class DocumentRunTest {
    @Test
    void aRepeatedArticleThatExhaustsTheHeapHasNoResult() {
        var origin = new Origin("a.txt", "", Format.TEXT, false, "");
        var article = new InputDocument.Text("a", ParagraphSplitter.split("a", "The envoys met."), origin);
        assertThat(DocumentRun.repeat(new QuietContext(""), article, InputDocument.Text::id))
                .contains("a");
        Optional<String> result = DocumentRun.repeat(new QuietContext(""), article, text -> {
            throw new OutOfMemoryError();
        });
        assertThat(result).isEmpty();
    }
}
