package org.parasift.io;

import java.io.Closeable;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.parasift.io.document.Document;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.problem.ReadOptionsWording;

/**
 * Iterates over the records of a file, folder or stream that {@link ArticleIO} has opened. Folders are read recursively,
 * sorted by path. Files are opened lazily, so the input may be larger than memory. A record or file that cannot be read
 * is returned as a {@link Document.Failed}, and reading continues. Columns are chosen by their names and values, and rows
 * that name their article are joined, as on the command line; {@link #notices} explains the choice. Not thread-safe.
 */
public final class Documents implements Iterator<Document>, Closeable {
    private final InputDocuments input;

    Documents(InputDocuments input) {
        this.input = input;
    }

    @Override
    public boolean hasNext() {
        return input.hasNext();
    }

    @Override
    public Document next() {
        return switch (nextWithSource()) {
            case InputDocument.Text text -> new RecordText(text);
            case InputDocument.Failed failed -> new Document.Failed(failed.id(), failed.reason());
        };
    }

    /** Returns the next record with all that the writers need. */
    InputDocument nextWithSource() {
        InputDocument next = input.next();
        return next instanceof InputDocument.Failed failed ? failed.in(ReadOptionsWording.JAVA) : next;
    }

    InputDocuments input() {
        return input;
    }

    /**
     * Returns the warnings, including those about skipped records. They are complete after the last record.
     *
     * @return one message per kind of problem, which starts with its first files and lines
     */
    public List<String> notices() {
        return input.notices().problems().stream()
                .map(problem -> problem.in(ReadOptionsWording.JAVA))
                .toList();
    }

    /** {@return the number of malformed byte sequences that were replaced with U+FFFD in all finished files} */
    public long replaced() {
        return input.replaced();
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
