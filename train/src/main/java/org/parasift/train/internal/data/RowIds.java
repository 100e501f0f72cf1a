package org.parasift.train.internal.data;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;

/** Names the rows of a corpus so that their author can find them. Immutable. */
public final class RowIds {
    private final Corpus corpus;

    /** The ids that occur in several files, as they do if each file counts its rows from 1. */
    private final Set<String> ambiguous = new HashSet<>();

    public RowIds(Corpus corpus) {
        this.corpus = corpus;
        if (corpus.files().size() > 1) {
            Map<String, String> firstFile = new HashMap<>();
            for (Example row : corpus.examples()) {
                String file = corpus.fileOf(row);
                if (!firstFile.computeIfAbsent(row.metadata().id(), _ -> file).equals(file)) {
                    ambiguous.add(row.metadata().id());
                }
            }
        }
    }

    /** Returns a row's own id, as {@code FILE#ID} if another file has it too. Without one, returns {@code FILE:LINE}. */
    public String of(Example row) {
        String own = row.metadata().id();
        if (!own.isBlank()) {
            return ambiguous.contains(own) ? corpus.fileOf(row) + "#" + own : own;
        }
        return row.line() > 0
                ? corpus.fileOf(row) + ":" + row.line()
                : row.article().id();
    }

    /** Does the same as {@link #of}, for a page that must not reveal the folders of the machine that wrote it. */
    public String withoutFolders(Example row) {
        String id = of(row);
        Path file = Path.of(corpus.fileOf(row));
        boolean hasFolders = file.isAbsolute() && file.getParent() != null && id.startsWith(file.toString());
        return hasFolders ? file.getFileName() + id.substring(file.toString().length()) : id;
    }
}
