package org.parasift.cli.command.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.output.MarkedOutput;
import org.parasift.io.internal.output.ProtectedFiles;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Rejects a command line on which an output would replace an input, another output, or the log of a run in place.
 *
 * <p>Every file argument is an input unless the command lists it as an output, so new options are protected by default.
 */
public final class OverwriteGuard {

    private static final List<String> MODEL_FILES = List.of("manifest.json", "metrics.json");

    private final CommandSpec command;

    private final ProtectedFiles files = new ProtectedFiles();
    private final ReadSettings articles;

    /** Prepares to check a parsed command line, whose folders of articles are read with these settings. */
    OverwriteGuard(CommandSpec command, ReadSettings articles) {
        this.command = command;
        this.articles = articles;
    }

    /**
     * Checks the files, and returns them.
     *
     * @param outputOptions the long names of the options that write files
     * @param inPlace whether {@code --output} may replace the positional input
     * @param fillsFolder whether the command will also write files that it checks with {@link ProtectedFiles#conflict}
     * @throws ParameterException if a file would be lost
     */
    ProtectedFiles check(Set<String> outputOptions, List<Output> outputs, boolean inPlace, boolean fillsFolder)
            throws IOException {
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
            Optional<String> lost = files.addOutput(
                    output.path(), output.option(), output.option().equals("--removed"));
            if (lost.isPresent()) {
                throw new ParameterException(
                        command.commandLine(),
                        output.path() + ": " + output.option() + " would overwrite " + lost.get()
                                + " (choose another name)");
            }
        }
        return files;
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
            ProtectedFiles.workingFiles(path).forEach(file -> outputs.add(new Output(name, file)));
            if (model && command.name().equals("train")) {
                String stem = String.valueOf(path.getFileName()).replaceFirst("\\.psm$", "");
                for (String sidecar : MODEL_FILES) {
                    outputs.add(new Output(name, path.resolveSibling(stem + "." + sidecar)));
                }
            }
        }
        return outputs;
    }

    /** Lists the files and folders that a run marks if they are inside its input. */
    static List<MarkedOutput> marked(CommandSpec command) {
        boolean fillsFolders = command.findOption("--out-dir") != null;
        List<MarkedOutput> outputs = new ArrayList<>();
        for (String name : List.of("--output", "--out-dir", "--removed", "--rejects", "--report")) {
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
            path.ifPresent(named -> outputs.add(new MarkedOutput(named, isFolder, command.name() + " " + name)));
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
                && outputs.stream().anyMatch(output -> output.isModel() && ProtectedFiles.same(output.path(), path));
        if (Files.isRegularFile(path) && !updatesModel) {
            files.addInput(path);
        } else if (listFolders && Files.isDirectory(path)) {
            if (isPath(argument)) {
                files.addLabelledData(path);
            } else {
                files.addArticles(name, articles);
            }
        }
    }
}
