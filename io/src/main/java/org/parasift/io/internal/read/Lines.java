package org.parasift.io.internal.read;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.document.ReadOptions;
import org.parasift.train.io.Notices;

/** Reads each line as an article of one paragraph; see {@link LabelledLines}. A blank or malformed line becomes a failed record. */
final class Lines extends DocumentReader {
    private final LineBatches batches;
    private @Nullable LineCursor cursor;

    Lines(LineBatches batches, String name, ReadOptions options) {
        super(batches, name, options, new Notices());
        this.batches = batches;
    }

    @Override
    public @Nullable Document next() throws IOException {
        while (cursor == null || !cursor.advance()) {
            LineBatches.Batch batch = batches.next();
            if (batch == null) {
                return null;
            }
            if (batch.failure().isPresent()) {
                String id = InputFiles.id(name) + (batch.line() > 0 ? ":" + batch.line() : "");
                return new Document.Failed(id, batch.failure().get());
            }
            cursor = new LineCursor(batch, decoder, notices);
        }
        String id = InputFiles.id(name) + ":" + cursor.line();
        try {
            return new Document.Text(id, LabelledLines.article(id, cursor.text()), origin(Format.LINES));
        } catch (InvalidInputException e) {
            return new Document.Failed(id, String.valueOf(e.getMessage()));
        }
    }
}
