package org.parasift.cli.command.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.output.Console;
import org.parasift.io.internal.read.FolderFiles;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Keeps a command from reading those of its outputs that lie inside an input folder.
 *
 * <p>A path alone cannot tell an earlier result from an article that the user is about to overwrite. A run therefore
 * {@linkplain MarkedOutput marks} what it writes there. An output is left out of the input only if it is new
 * or still matches its mark. Anything else remains an input, which the {@link OverwriteGuard} protects.
 */
final class NestedOutputs {
    private static final List<String> OPTIONS = List.of("--output", "--out-dir", "--removed", "--rejects", "--report");

    /** The outputs to leave out, spelled as the listing of their input folder spells them. */
    private final List<MarkedOutput> excluded = new ArrayList<>();

    private final List<String> messages = new ArrayList<>();

    /** Finds the nested outputs of a parsed command line, and removes them from the command's input. */
    void exclude(CommandSpec command, InputOptions input) throws IOException {
        try {
            find(command, input.names());
        } catch (InvalidPathException e) {
            return; // the command reports it
        }
        List<String> paths = new ArrayList<>();
        for (MarkedOutput output : excluded) {
            String path = output.path().toString();
            String partial = FileReplacement.partial(output.path()).toString();
            paths.addAll(output.isFolder() ? List.of(path) : List.of(path, partial, path + ".resume"));
        }
        input.exclude(paths);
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
        List<MarkedOutput> outputs = outputs(command);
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

    private static List<MarkedOutput> outputs(CommandSpec command) {
        boolean fillsFolders = command.findOption("--out-dir") != null;
        List<MarkedOutput> outputs = new ArrayList<>();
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
            path.ifPresent(named -> outputs.add(new MarkedOutput(real(named), isFolder, command.name() + " " + name)));
        }
        return outputs;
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

    /** Reports the outputs that already have content. */
    void tell(Console console) {
        for (String message : messages) {
            console.complain(message);
        }
    }

    /** Creates and marks the folders. This precedes their first file, so that an interrupted run can be resumed. */
    void markFolders() throws IOException {
        for (MarkedOutput output : excluded) {
            if (output.isFolder()) {
                Files.createDirectories(output.path());
                output.markUnfinished();
            }
        }
    }

    /** Marks the files and folders, once they are complete. */
    void markFinished() {
        excluded.forEach(MarkedOutput::markFinished);
    }
}
