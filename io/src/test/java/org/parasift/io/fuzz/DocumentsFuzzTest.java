package org.parasift.io.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;

/** Each record yields an article or an error, regardless of how the stream is chunked. */
class DocumentsFuzzTest {
    @FuzzTest
    void detectedFormat(byte[] bytes) throws IOException {
        check(bytes, Optional.empty());
    }

    @FuzzTest
    void webArchive(byte[] bytes) throws IOException {
        check(bytes, Optional.of(Format.WARC));
    }

    private static void check(byte[] bytes, Optional<Format> format) throws IOException {
        String whole = read(new ByteArrayInputStream(bytes), format, bytes.length);
        String pieces = read(Pieces.of(bytes, 1 + bytes.length % 7), format, bytes.length);
        if (!whole.equals(pieces)) {
            throw new AssertionError("at once:\n" + whole + "\nin pieces:\n" + pieces);
        }
    }

    private static String read(InputStream in, Optional<Format> format, int size) throws IOException {
        ReadSettings options = ReadSettings.DEFAULT
                .withFormat(format.orElse(null))
                .withLenient(size % 2 == 0)
                .withArticle(size % 3 == 0 ? "" : "article")
                .withWhole(size % 5 == 0)
                .withLargestRecord(1 << 12);
        StringBuilder all = new StringBuilder();
        int records = 0;
        try (InputDocuments documents = InputDocuments.open(List.of(InputDocuments.STANDARD_INPUT), options, in)) {
            while (documents.hasNext()) {
                InputDocument document = documents.next();
                all.append(document).append('\n');
                if (++records > size + 1) {
                    throw new AssertionError(records + " records of " + size + " bytes");
                }
            }
            all.append(documents.notices().lines()).append(documents.replaced());
        }
        return all.toString();
    }
}
