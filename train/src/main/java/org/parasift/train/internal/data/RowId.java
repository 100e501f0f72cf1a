package org.parasift.train.internal.data;

import java.nio.file.Path;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;

/** Names a labelled row so that its author can find it. */
public final class RowId {
    private RowId() {}

    /** Returns the row's own id, or else {@code FILE:LINE}, or else the ID of its article. */
    public static String of(Corpus corpus, Example row) {
        if (!row.metadata().id().isBlank()) {
            return row.metadata().id();
        }
        return row.line() > 0 ? corpus.fileOf(row) + ":" + row.line() : row.article().id();
    }

    /** Does the same as {@link #of}, for a page that must not reveal the folders of the machine that wrote it. */
    public static String withoutFolders(Corpus corpus, Example row) {
        String id = of(corpus, row);
        Path file = Path.of(corpus.fileOf(row));
        boolean hasFolders = file.isAbsolute() && file.getParent() != null && id.startsWith(file.toString());
        return hasFolders ? file.getFileName() + id.substring(file.toString().length()) : id;
    }
}
