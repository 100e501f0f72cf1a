package org.parasift.io.internal.cleaning;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.output.OutputFolder;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.write.OriginalRecords;

/**
 * A folder with one file per rejected article. A page or message is copied whole, once for all its articles.
 *
 * <p>A file may be the only copy of an article that an earlier run removed from its input, so none is ever replaced. If a name is in
 * use, the next free one of {@code a-2.csv}, {@code a-3.csv} and so on is taken. A file of an earlier run that already has the right
 * content is reused, so repeating or resuming a run adds no duplicates.
 */
final class RejectsFolder implements Closeable {
    private final Path path;
    private final boolean csvSafe;
    private final InputPermissions permissions;
    private final ProtectedFiles guard;
    private final OutputFolder folder;

    /** The last number that this run has used for each name. */
    private final Map<String, Integer> numbers = new HashMap<>();

    /** The input file of the last article that was saved. A file's articles arrive consecutively. */
    private String lastSource = "";

    RejectsFolder(Path path, boolean csvSafe, InputPermissions permissions, ProtectedFiles guard) throws IOException {
        this.permissions = permissions;
        this.guard = guard;
        this.csvSafe = csvSafe;
        this.path = path;
        this.folder = OutputFolder.open(path, "");
    }

    /** Saves a rejected article. */
    void add(InputDocument.Text text) throws IOException {
        if (isAlreadyCopied(text)) {
            return;
        }
        String name = name(text);
        Optional<String> conflict = guard.conflict(path.resolve(name));
        if (conflict.isPresent()) {
            throw new ProblemException(
                    Problem.overwriting(Setting.REJECTS, conflict.get()).at(name));
        }
        byte[] content = content(text);
        String file;
        do {
            file = NumberedNames.of(name, numbers.merge(name, 1, Integer::sum));
        } while (!isAvailable(file, content) || !folder.take(file));
        permissions.createFolderAndRestrict(path.resolve(file));
        if (!folder.has(file)) {
            folder.write(file, content);
        }
        lastSource = text.origin().file();
    }

    /** Reserves the file of an article that an interrupted run has finished, if that run rejected it. */
    void skip(InputDocument.Text text) throws IOException {
        String name = name(text);
        int number = numbers.getOrDefault(name, 0) + 1;
        String file = NumberedNames.of(name, number);
        if (!isAlreadyCopied(text) && folder.has(file) && folder.has(file, content(text)) && folder.take(file)) {
            numbers.put(name, number);
            lastSource = text.origin().file();
        }
    }

    /** Flushes the files of this run to disk. */
    void flush() throws IOException {
        folder.flush();
    }

    private boolean isAlreadyCopied(InputDocument.Text text) {
        return isCopiedWhole(text) && text.origin().file().equals(lastSource);
    }

    private static boolean isCopiedWhole(InputDocument.Text text) {
        Format input = text.origin().format();
        boolean exported = !text.origin().records().isEmpty(); // the other articles of a press export may be kept
        return (input == Format.HTML || input == Format.MHTML) && !exported && Files.isRegularFile(source(text));
    }

    private String name(InputDocument.Text text) {
        return isCopiedWhole(text)
                ? text.origin().folder() + source(text).getFileName()
                : folder.nameByOwnId(text) + format(text).suffix();
    }

    private byte[] content(InputDocument.Text text) throws IOException {
        return isCopiedWhole(text)
                ? Files.readAllBytes(source(text))
                : OriginalRecords.file(text, format(text), csvSafe);
    }

    private static Path source(InputDocument.Text text) {
        return Path.of(text.origin().file());
    }

    private static OutputFormat format(InputDocument.Text text) {
        return OriginalRecords.closestTo(text.origin().format());
    }

    private boolean isAvailable(String file, byte[] content) throws IOException {
        return guard.conflict(path.resolve(file)).isEmpty() && (!folder.has(file) || folder.has(file, content));
    }

    @Override
    public void close() throws IOException {
        folder.close();
    }
}
