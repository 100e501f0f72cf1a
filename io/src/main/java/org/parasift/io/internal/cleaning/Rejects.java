package org.parasift.io.internal.cleaning;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.output.OutputFiles;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.write.JsonArray;
import org.parasift.io.internal.write.OriginalRecords;

/**
 * Writes off-topic articles, and those that could not be cleaned, unchanged for {@code --rejects}. A file has the format that its name selects, or else that of the first
 * article. A folder gets one file per article.
 */
public final class Rejects implements Closeable {

    private final String name;
    private final Path path;
    private final boolean isFolder;
    private final boolean csvSafe;
    private final @Nullable OutputFormat named;
    private @Nullable RejectsFolder folder;
    private @Nullable OriginalRecords records;
    private @Nullable OutputFiles outputs;
    private int outputIndex;
    private RecordOutput out = new RecordOutput(OutputStream.nullOutputStream(), "");
    private JsonArray array = new JsonArray(false, false);

    /**
     * Describes the rejects of a job.
     *
     * @param name the file or folder, as the user spelled it
     * @param named the format that the name of a file selects, if any
     */
    public Rejects(String name, boolean isFolder, @Nullable OutputFormat named, boolean csvSafe) {
        this.name = name;
        this.path = Path.of(name);
        this.isFolder = isFolder;
        this.named = named;
        this.csvSafe = csvSafe;
    }

    String name() {
        return name;
    }

    /** Returns the file, or empty for a folder. */
    Optional<Path> file() {
        return isFolder ? Optional.empty() : Optional.of(path);
    }

    /** Opens the folder, or takes the file's output from {@code files} at the given index. */
    void open(@Nullable OutputFiles files, int index, InputPermissions readers, ProtectedFiles guard)
            throws IOException {
        if (isFolder || files == null) {
            folder = new RejectsFolder(path, csvSafe, readers, guard);
        } else {
            outputs = files;
            outputIndex = index;
            out = files.out(index);
            array = new JsonArray(named == OutputFormat.JSON, files.isContinued(index));
        }
    }

    /** Returns whether the file may be a table, whose columns should be announced with {@link #expect}. */
    boolean mayBeTable() {
        return !isFolder && (named == null || named == OutputFormat.CSV || named == OutputFormat.TSV);
    }

    void expect(InputDocument.Text text) {
        records(text).expect(text);
    }

    /** Receives every article in order, since a table gets its header even if none is rejected. */
    void write(InputDocument.Text text, boolean rejected) throws IOException {
        if (folder == null) {
            out.write(array.next(records(text).next(text, rejected)));
        } else if (rejected) {
            folder.add(text);
        }
    }

    /** Receives an article that an interrupted run has finished. */
    void skip(InputDocument.Text text) throws IOException {
        if (folder == null) {
            records(text).next(text, false);
            if (outputs != null) {
                outputs.requireHeader(outputIndex, records(text).headerLine());
            }
        } else {
            folder.skip(text);
        }
    }

    /** Ends the output. If the run replaces its input, a folder is flushed to disk, as a file always is. */
    void end(boolean replacesInput) throws IOException {
        out.write(array.end());
        if (folder != null && replacesInput) {
            folder.flush();
        }
    }

    @Override
    public void close() throws IOException {
        if (folder != null) {
            folder.close();
        }
    }

    private OriginalRecords records(InputDocument.Text first) {
        if (records == null) {
            records = new OriginalRecords(
                    named == null ? OriginalRecords.closestTo(first.origin().format()) : named, csvSafe);
        }
        return records;
    }
}
