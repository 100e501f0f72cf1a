package org.parasift.cli.command.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.cli.command.OptionValues;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.log.RemovalLog;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.Notices;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Rejects a command line on which an output would replace an input, another output, or the log of a run in place. Files are compared by identity, so
 * relative paths, links and shell redirections make no difference.
 *
 * <p>Every file argument is an input unless the command lists it as an output, so new options are protected by default.
 */
public final class OverwriteGuard {
    /** Describes the log of a run in place in messages. */
    public static final String ONLY_COPY = "a log that may have the only copy of the text that a run removed";

    private static final List<String> MODEL_FILES = List.of("manifest.json", "metrics.json");

    private final CommandSpec command;

    /** The identity of each file to protect, and how messages describe it. */
    private final Map<Object, String> protectedFiles = new HashMap<>();

    /**
     * Checks a parsed command line.
     *
     * @param outputOptions the long names of the options that write files
     * @param inPlace whether {@code --output} may replace the positional input
     * @param fillsFolder whether the command will also write files that it checks with {@link #conflict}
     * @throws ParameterException if a file would be lost
     */
    public OverwriteGuard(
            CommandSpec command, Set<String> outputOptions, List<Output> outputs, boolean inPlace, boolean fillsFolder)
            throws IOException {
        this.command = command;
        // Listing a large folder is only worth it if there is something to replace.
        boolean listFolders = fillsFolder || outputs.stream().anyMatch(output -> Files.isRegularFile(output.path()));
        for (ArgSpec argument : command.args()) {
            if (argument instanceof OptionSpec option
                    ? isInput(option) && !outputOptions.contains(option.longestName())
                    : !inPlace) {
                for (String name : argument.stringValues()) {
                    addInput(argument, name, outputs, listFolders);
                }
            }
        }
        for (Output output : outputs) {
            claim(output);
        }
    }

    /** A file that a command writes, and the option responsible for it. */
    public record Output(String option, Path path, boolean isModel) {
        public Output(String option, Path path) {
            this(option, path, false);
        }
    }

    /** Lists the files named by the given options, and the files written next to them. */
    public static List<Output> outputs(CommandSpec command, Set<String> names) {
        List<Output> outputs = new ArrayList<>();
        for (OptionSpec option : command.options()) {
            String name = option.shortestName();
            Path path =
                    names.contains(option.longestName()) ? file(command, option).orElse(null) : null;
            if (path == null) {
                continue;
            }
            boolean model = Stream.of(option.converters()).anyMatch(OptionValues.ModelPath.class::isInstance);
            outputs.add(new Output(name, path, model));
            outputs.add(new Output(name, FileReplacement.partial(path)));
            outputs.add(new Output(name, Path.of(path + ".resume")));
            if (model && command.name().equals("train")) {
                String stem = String.valueOf(path.getFileName()).replaceFirst("\\.psm$", "");
                for (String sidecar : MODEL_FILES) {
                    outputs.add(new Output(name, path.resolveSibling(stem + "." + sidecar)));
                }
            }
        }
        return outputs;
    }

    private static Optional<Path> file(CommandSpec command, OptionSpec option) {
        Object value = option.getValue();
        if (value instanceof String name) {
            return SingleOutputOption.file(name, command);
        }
        return value instanceof Path path && !OptionValues.isDash(path) ? Optional.of(path) : Optional.empty();
    }

    /** Describes the input or output that writing this file would replace, if there is one. */
    public Optional<String> conflict(Path file) {
        return Optional.ofNullable(protectedFiles.get(identity(file)));
    }

    /** Returns whether two paths name the same file. */
    public static boolean same(Path one, Path other) {
        return identity(one).equals(identity(other));
    }

    private static boolean isInput(OptionSpec option) {
        return isPath(option) || Set.of("FILE", "DIR", "RECIPE", "MODEL").contains(option.paramLabel());
    }

    /** Returns whether an argument takes one path or several. */
    private static boolean isPath(ArgSpec argument) {
        return List.of(argument.auxiliaryTypes()).contains(Path.class);
    }

    private void addInput(ArgSpec argument, String name, List<Output> outputs, boolean listFolders) throws IOException {
        Path path;
        try {
            path = Path.of(name.equals("-") ? "/dev/stdin" : name);
        } catch (InvalidPathException e) {
            return; // the command reports it
        }
        boolean updatesModel = argument instanceof OptionSpec option
                && option.longestName().equals("--model")
                && !command.name().equals("train")
                && outputs.stream().anyMatch(output -> output.isModel() && same(output.path(), path));
        if (Files.isRegularFile(path) && !updatesModel) {
            protect(path);
        } else if (listFolders && Files.isDirectory(path)) {
            (isPath(argument) ? dataFiles(path) : articleFiles(name)).forEach(this::protect);
        }
    }

    private void protect(Path input) {
        protectedFiles.put(identity(input), "the input " + input);
    }

    private List<Path> articleFiles(String folder) throws IOException {
        OptionSpec from = command.findOption("--from");
        Optional<Format> format = Optional.ofNullable(from).map(OptionSpec::getValue);
        ReadSettings options = InputOptions.of(command)
                .map(InputOptions::readOptions)
                .orElse(ReadSettings.DEFAULT.withFormat(format.orElse(null)));
        try {
            return FolderFiles.entries(folder, options, new Notices()).stream()
                    .map(source -> Path.of(source.name()))
                    .toList();
        } catch (InvalidInputException e) {
            return List.of(); // nothing to protect; the command reports an empty folder
        }
    }

    /** Lists a folder of labelled data, except for models, metrics and reports that an earlier run wrote there. */
    private static List<Path> dataFiles(Path folder) throws IOException {
        String top = ".*\\.(psm|partial|json|html)";
        String nested = ".*(\\.psm|\\.partial|manifest\\.json|metrics\\.json)";
        Path root = folder.toRealPath();
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(root::relativize)
                    .filter(file -> !file.toString().matches(file.getNameCount() == 1 ? top : nested))
                    .map(folder::resolve)
                    .filter(Files::isRegularFile)
                    .toList();
        }
    }

    private void claim(Output output) {
        // A descriptor that the shell has connected to a file is claimed like that file.
        if (AtomicFile.isDevice(output.path()) && !Files.isRegularFile(output.path())) {
            return;
        }
        String owner = protectedFiles.putIfAbsent(identity(output.path()), "the output of " + output.option());
        if (owner == null && isOnlyCopy(output)) {
            owner = ONLY_COPY;
        }
        if (owner != null) {
            throw new ParameterException(
                    command.commandLine(),
                    output.path() + ": " + output.option() + " would overwrite " + owner + " (choose another name)");
        }
    }

    /** {@code clean} has its own rules for {@code --removed}. */
    private static boolean isOnlyCopy(Output output) {
        return !output.option().equals("--removed")
                && Files.isRegularFile(output.path())
                && RemovalLog.of(output.path()) != RemovalLog.REPLACEABLE;
    }

    /** Identifies an existing file by its inode, and a new one by its folder and name. */
    private static Object identity(Path file) {
        Path path = file.toAbsolutePath();
        try {
            if (Files.exists(path)) {
                Object key =
                        Files.readAttributes(path, BasicFileAttributes.class).fileKey();
                return key == null ? path.toRealPath() : key;
            }
            path = AtomicFile.linked(path);
        } catch (IOException e) {
            return path.normalize(); // writing will fail and report the cause
        }
        Path parent = path.getParent();
        if (parent == null) {
            return path;
        }
        // Missing folders are created on demand, after which new/../a.csv is a.csv.
        return Files.exists(parent) || path.equals(path.normalize())
                ? List.of(identity(parent), String.valueOf(path.getFileName()))
                : identity(path.normalize());
    }
}
