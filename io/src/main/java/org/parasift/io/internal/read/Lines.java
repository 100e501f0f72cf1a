package org.parasift.io.internal.read;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.InputFiles;

/** Reads each line as an article of one paragraph; see {@link LabelledLines}. A malformed line becomes a failed record. A blank one is skipped, unless empty records are wanted. */
final class Lines extends DocumentReader {
    private final LineBatches batches;
    private final String idPrefix;
    private @Nullable LineCursor cursor;

    Lines(LineBatches batches, FolderFiles.Entry file, ReadSettings options) {
        super(batches, file.name(), options, batches.notices());
        this.batches = batches;
        this.idPrefix = file.id().numberedOr(InputFiles.id(name));
    }

    @Override
    public @Nullable InputDocument next() throws IOException {
        InputDocument next = nextLine();
        while (!options.emptyRows()
                && next instanceof InputDocument.Text line
                && line.article().paragraphs().isEmpty()) {
            notices.skip("a line without text", Objects.requireNonNull(cursor).place());
            next = nextLine();
        }
        return next;
    }

    private @Nullable InputDocument nextLine() throws IOException {
        while (cursor == null || !cursor.advance()) {
            LineBatches.Batch batch = batches.next();
            if (batch == null) {
                return null;
            }
            if (batch.failure().isPresent()) {
                String id = batch.line() > 0 ? idPrefix + batch.line() : idPrefix.substring(0, idPrefix.length() - 1);
                return new InputDocument.Failed(id, batch.failure().get());
            }
            replaced += cursor == null ? 0 : cursor.replaced();
            cursor = new LineCursor(batch, options.lenient());
        }
        String id = idPrefix + cursor.line();
        byte[] source = batches.source(cursor.bytes(), cursor.line() == 1);
        try {
            String text = cursor.text();
            return new InputDocument.Text(id, LabelledLines.article(id, text), origin(text, source));
        } catch (InvalidInputException e) {
            return new InputDocument.Failed(
                    id, InputFiles.problemOf(e), origin(Format.LINES).withBytes(source));
        }
    }

    @Override
    public long replaced() {
        return replaced + (cursor == null ? 0 : cursor.replaced());
    }

    private Origin origin(String text, byte[] source) {
        boolean isUsual = Arrays.equals(source, (text + "\n").getBytes(StandardCharsets.UTF_8));
        return isUsual ? origin(Format.LINES) : origin(Format.LINES).withBytes(source);
    }
}
