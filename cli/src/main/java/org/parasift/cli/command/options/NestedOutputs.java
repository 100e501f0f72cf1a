package org.parasift.cli.command.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.internal.note.FileNote;
import org.parasift.cli.output.Console;
import org.parasift.io.internal.read.FolderFiles;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Keeps a command from reading those of its outputs that lie inside an input folder.
 *
 * <p>A path alone cannot tell an earlier result from an article that the user is about to overwrite. A run therefore marks the
 * files that it writes there, and the folders that it finds empty. Only new and marked outputs are left out of the input. Anything
 * else remains an input, which the {@link OverwriteGuard} protects.
 */
final class NestedOutputs {
    private static final List<String> OPTIONS = List.of("--output", "--out-dir", "--removed", "--rejects", "--report");
    private static final String MARK = "parasift.output";

    /** The outputs to leave out, spelled as the listing of their input folder spells them. */
    private final List<Path> files = new ArrayList<>();

    private final List<Path> folders = new ArrayList<>();
    private final List<String> messages = new ArrayList<>();

    private record Output(Path path, boolean isFolder) {}

    /** Finds the nested outputs of a parsed command line, and removes them from the command's input. */
    void exclude(CommandSpec command, InputOptions input) throws IOException {
        try {
            find(command, input.names());
        } catch (InvalidPathException e) {
            return; // the command reports it
        }
        List<String> excluded = new ArrayList<>();
        for (Path file : files) {
            excluded.addAll(List.of(file.toString(), file + ".partial", file + ".resume"));
        }
        for (Path folder : folders) {
            excluded.add(folder.toString());
        }
        input.exclude(excluded);
    }

    private void find(CommandSpec command, List<String> names) throws IOException {
        List<Path> inputFolders = new ArrayList<>();
        for (String name : names) {
            if (!name.equals("-") && Files.isDirectory(Path.of(name))) {
                inputFolders.add(Path.of(name));
            }
        }
        if (inputFolders.isEmpty()) {
            return;
        }
        List<Output> outputs = outputs(command);
        if (isInPlace(outputs, names)) {
            return;
        }
        for (Path input : inputFolders) {
            Path root = real(input);
            for (Output output : outputs) {
                if (output.path().startsWith(root) && !output.path().equals(root)) {
                    Path path = input.resolve(root.relativize(output.path()));
                    if (output.isFolder()) {
                        addFolder(path);
                    } else {
                        addFile(path);
                    }
                }
            }
        }
    }

    private static List<Output> outputs(CommandSpec command) {
        boolean fillsFolders = command.findOption("--out-dir") != null;
        List<Output> outputs = new ArrayList<>();
        for (String name : OPTIONS) {
            OptionSpec option = command.findOption(name);
            Object value = option == null ? null : option.getValue();
            if (value == null) {
                continue;
            }
            String given = value.toString();
            boolean isFolder = name.equals("--out-dir")
                    || (fillsFolders && OptionValues.isFolder(given))
                    || (name.equals("--rejects") && Files.isDirectory(Path.of(given)));
            Optional<Path> path = isFolder ? Optional.of(Path.of(given)) : SingleOutputOption.file(given, command);
            path.ifPresent(named -> outputs.add(new Output(real(named), isFolder)));
        }
        return outputs;
    }

    /** Cleaning in place has its own rules for earlier results, whose logs may have the only copy of a text. */
    private static boolean isInPlace(List<Output> outputs, List<String> inputs) {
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

    private void addFile(Path file) throws IOException {
        if (Files.notExists(file)) {
            files.add(file);
        } else if (Files.isRegularFile(file)
                && FileNote.ofFile(file, MARK).read().equals(Optional.of(stamp(file)))) {
            files.add(file);
            messages.add(file + ": the output of an earlier run, not read as input");
        }
    }

    private void addFolder(Path folder) throws IOException {
        if (Files.notExists(folder) || isEmptyFolder(folder)) {
            folders.add(folder);
        } else if (FileNote.ofFolder(folder, MARK).read().isPresent()) {
            folders.add(folder);
            messages.add(folder + ": the output folder of an earlier run, not read as input");
        } else if (Files.isDirectory(folder) && !FolderFiles.isIgnoredFolder(String.valueOf(folder.getFileName()))) {
            messages.add(folder + ": this output folder is inside the input, so its files are read as input too"
                    + " (if they are earlier results, delete the folder)");
        }
    }

    private static boolean isEmptyFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.allMatch(entry -> String.valueOf(entry.getFileName()).startsWith("."));
        }
    }

    /** A file that has been edited since is the user's. */
    private static String stamp(Path file) throws IOException {
        return Files.size(file) + " " + Files.getLastModifiedTime(file).toMillis();
    }

    /** Reports the outputs that already have content. */
    void tell(Console console) {
        for (String message : messages) {
            console.complain(message);
        }
    }

    /** Creates and marks the folders. This precedes their first file, so that an interrupted run can be resumed. */
    void markFolders() throws IOException {
        for (Path folder : folders) {
            FileNote note = FileNote.ofFolder(Files.createDirectories(folder), MARK);
            if (note.read().isEmpty()) {
                note.write("folder");
            }
        }
    }

    /** Marks the files, once they are complete. */
    void markFiles() {
        for (Path file : files) {
            try {
                FileNote.ofFile(file, MARK).write(stamp(file));
            } catch (IOException e) {
                // The result is complete. Without the mark, the next run takes it for an input and refuses to replace
                // it.
            }
        }
    }
}
