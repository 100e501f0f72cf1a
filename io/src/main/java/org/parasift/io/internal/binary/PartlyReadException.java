package org.parasift.io.internal.binary;

import java.io.IOException;
import java.util.List;

/** The failure of an RTF file, with the paragraphs before it, which show what kind of document is missing. */
public final class PartlyReadException extends IOException {
    private static final long serialVersionUID = 1;

    private final transient List<WordParagraph> paragraphs;

    PartlyReadException(IOException cause, List<WordParagraph> paragraphs) {
        super(cause.getMessage(), cause);
        this.paragraphs = paragraphs;
    }

    public List<WordParagraph> paragraphs() {
        return paragraphs;
    }
}
