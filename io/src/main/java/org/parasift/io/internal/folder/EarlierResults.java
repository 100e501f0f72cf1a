package org.parasift.io.internal.folder;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.output.OutputFolder;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.output.ResultMarks;

/**
 * Recognizes the results that an earlier in-place run wrote next to files that it could not replace, such as {@code a.docx.txt}.
 * They are inputs of the next run. Only a file with exactly the new result counts, because any other may be the user's. A file
 * that is read before its source has been cleaned by then, like any other input. Not thread-safe.
 */
public final class EarlierResults {
    private final OutputFolder folder;
    private final Set<Path> files = new HashSet<>();

    public EarlierResults(OutputFolder folder) {
        this.folder = folder;
    }

    /** Selects, by their names, the input files that are marked as results, if the output folder is one of the inputs. */
    public static Predicate<String> among(List<String> inputs, Path output) throws IOException {
        Optional<Path> input = inputs.stream()
                .map(Path::of)
                .filter(path -> Files.isDirectory(path) && ProtectedFiles.same(output, path))
                .findFirst();
        if (input.isEmpty()) {
            return _ -> false;
        }
        Path folder = input.get();
        ResultMarks marks = new ResultMarks(folder);
        Map<String, Boolean> isResult = new HashMap<>();
        return file -> isResult.computeIfAbsent(file, name -> isMarked(Path.of(name), folder, marks));
    }

    private static boolean isMarked(Path file, Path folder, ResultMarks marks) {
        return file.startsWith(folder)
                && marks.has(folder.relativize(file).toString().replace(File.separatorChar, '/'));
    }

    /** Returns whether an article's file already has this result, and remembers the file if so. */
    public boolean recognize(InputDocument.Text source, RecordFile name, String result) throws IOException {
        if (!folder.has(name.path(), result.getBytes(StandardCharsets.UTF_8))) {
            return false;
        }
        Path own = Path.of(source.origin().file());
        Path file = own.resolveSibling(Path.of(name.path()).getFileName());
        if (!Files.isRegularFile(file) || Files.isSameFile(file, own)) {
            return false; // the source is only linked into the folder, or is that file itself
        }
        files.add(file);
        return true;
    }

    /** Returns whether a record was read from a file that has been recognized. */
    public boolean contains(InputDocument document) {
        return document instanceof InputDocument.Text text
                && !files.isEmpty()
                && files.contains(Path.of(text.origin().file()));
    }
}
