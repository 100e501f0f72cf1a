package org.parasift.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.documents.Document;
import org.parasift.cli.documents.Documents;
import org.parasift.cli.documents.Format;
import org.parasift.cli.documents.LineBatches;
import org.parasift.cli.documents.LineCursor;
import org.parasift.cli.documents.ReadOptions;
import org.parasift.train.corpus.InputException;
import org.parasift.train.io.Notices;
import org.parasift.train.io.TextDecoder;

/** The 0.1.0 reading and cleaning classes still work together. */
@SuppressWarnings("deprecation") // the subject of this test
class DeprecatedApiTest {
    @Test
    void aRecordIsReadCleanedAndWritten() throws IOException {
        try (Documents documents = Documents.open(
                List.of("-"), ReadOptions.USUAL, input("{\"n\": 1, \"text\": \"Story.\\nSubscribe now\"}"))) {
            Document.Text text = (Document.Text) documents.next();
            List<Cleaner.Span> spans = Cleaner.spans(text.article(), i -> i == 1);
            assertThat(text.origin().format()).isEqualTo(Format.JSONL);
            assertThat(JsonRecords.done(
                            text, Optional.of(Cleaner.without(text.article(), spans)), JsonRecords.ok(text)))
                    .startsWith("{\"n\": 1, \"text\": \"Story.\\n\", \"parasift\"");
            ParagraphClassifier classifier = ParagraphClassifier.builtIn();
            assertThat(new RemovedRecord(classifier, List.of("", ""))
                            .line(text, classifier.classify(text.article()), spans, 7, "", false))
                    .contains("\"start\": 7", "text:spam (+");
        }
    }

    @Test
    void badInputStillThrowsInputException(@TempDir Path empty) throws IOException {
        assertThatThrownBy(() -> Documents.open(List.of(empty.toString()), ReadOptions.USUAL, input("")))
                .isInstanceOf(InputException.class);
        try (LineBatches batches = new LineBatches(List.of("-"), ReadOptions.USUAL, input("\n"))) {
            LineCursor cursor =
                    new LineCursor(Objects.requireNonNull(batches.next()), new TextDecoder(true, false), new Notices());
            assertThat(cursor.advance()).isTrue();
            assertThatThrownBy(cursor::text)
                    .isInstanceOf(InputException.class)
                    .hasMessage("standard input:1: a blank line (expected a text)");
        }
    }

    private static InputStream input(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
