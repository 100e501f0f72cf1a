package org.parasift.io.internal.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.io.internal.read.FolderFiles;

/**
 * Keeps a command from reading those of its outputs that lie inside an input folder.
 *
 * <p>A path alone cannot tell an earlier result from an article that the user is about to overwrite. A run therefore
 * {@linkplain MarkedOutput marks} what it writes there. An output is left out of the input only if it is new
 * or still matches its mark. Anything else remains an input, which the {@link ProtectedFiles} protects.
 */
public final class NestedOutputs {

    /** The outputs to leave out, spelled as the listing of their input folder spells them. */
    private final List<MarkedOutput> excluded = new ArrayList<>();

    private final List<String> messages = new ArrayList<>();

    /** Finds the outputs that lie inside the inputs of a run, and returns the paths to leave out of those. */
    public List<String> exclude(List<MarkedOutput> outputs, List<String> inputs) throws IOException {
        find(outputs, inputs);
        List<String> paths = new ArrayList<>();
        for (MarkedOutput output : excluded) {
            paths.add(output.path().toString());
            if (!output.isFolder()) {
                ProtectedFiles.workingFiles(output.path()).forEach(file -> paths.add(file.toString()));
            }
        }
        return paths;
    }

    private void find(List<MarkedOutput> named, List<String> names) throws IOException {
        List<Path> inputFolders = new ArrayList<>();
        for (String name : names) {
            if (!name.equals("-") && Files.isDirectory(Path.of(name))) {
                inputFolders.add(Path.of(name));
            }
        }
        if (inputFolders.isEmpty()) {
            return;
        }
        List<MarkedOutput> outputs = named.stream()
                .map(output -> new MarkedOutput(real(output.path()), output.isFolder(), output.writer()))
                .toList();
        if (isInPlace(outputs, names)) {
            return;
        }
        for (Path input : inputFolders) {
            Path root = real(input);
            for (MarkedOutput output : outputs) {
                if (output.path().startsWith(root) && !output.path().equals(root)) {
                    Path path = input.resolve(root.relativize(output.path()));
                    add(new MarkedOutput(path, output.isFolder(), output.writer()));
                }
            }
        }
    }

    /** Cleaning in place has its own rules for earlier results, whose logs may have the only copy of a text. */
    private static boolean isInPlace(List<MarkedOutput> outputs, List<String> inputs) {
        return inputs.stream()
                .map(name -> real(Path.of(name)))
                .anyMatch(input -> outputs.stream().anyMatch(output -> input.equals(output.path())));
    }

    /** Resolves the links in a path whose last names need not exist. */
    private static Path real(Path path) {
        Path absolute = path.toAbsolutePath();
        try {
            return absolute.toRealPath();
        } catch (IOException e) {
            Path parent = absolute.getParent();
            return parent == null
                    ? absolute
                    : real(parent).resolve(absolute.getFileName()).normalize();
        }
    }

    private void add(MarkedOutput output) throws IOException {
        Path path = output.path();
        if (Files.notExists(path) || (output.isFolder() && isEmptyFolder(path))) {
            excluded.add(output);
        } else if (output.isUnchanged()) {
            excluded.add(output);
            messages.add(path + ": the output of an earlier run, not read as input");
        } else if (output.isFolder()
                && Files.isDirectory(path)
                && !FolderFiles.isIgnoredFolder(String.valueOf(path.getFileName()))) {
            messages.add(path + ": this output folder is inside the input, so its files are read as input too"
                    + " (if they are earlier results, delete the folder)");
        }
    }

    private static boolean isEmptyFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.allMatch(MarkedOutput::isHidden);
        }
    }

    /** Returns a warning for each of those outputs that already has content. */
    public List<String> warnings() {
        return List.copyOf(messages);
    }

    /** Creates and marks the folders. This precedes their first file, so that an interrupted run can be resumed. */
    public void markFolders() throws IOException {
        for (MarkedOutput output : excluded) {
            if (output.isFolder()) {
                Files.createDirectories(output.path());
                output.markUnfinished();
            }
        }
    }

    /** Marks the files and folders, once they are complete. */
    public void markFinished() {
        excluded.forEach(MarkedOutput::markFinished);
    }
}
