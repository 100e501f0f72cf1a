package org.parasift.cli.documents;

import org.parasift.io.document.InvalidInputException;
import org.parasift.train.corpus.InputException;
import org.parasift.train.io.Notices;
import org.parasift.train.io.TextDecoder;

/**
 * Iterates over the lines of a batch.
 *
 * @deprecated Use {@link org.parasift.io.ArticleIO}.
 */
@Deprecated(since = "0.2.0")
public final class LineCursor {
    private final org.parasift.io.internal.read.LineCursor delegate;

    public LineCursor(LineBatches.Batch batch, TextDecoder decoder, Notices notices) {
        var lines = new org.parasift.io.internal.read.LineBatches.Batch(
                batch.name(), batch.line(), batch.bytes(), batch.failure(), batch.largest());
        delegate = new org.parasift.io.internal.read.LineCursor(lines, decoder, notices);
    }

    public boolean advance() {
        return delegate.advance();
    }

    public long line() {
        return delegate.line();
    }

    public String text() {
        try {
            return delegate.text();
        } catch (InvalidInputException e) {
            throw InputException.in(e.file(), e.problem());
        }
    }
}
