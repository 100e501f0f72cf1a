package org.parasift.cli.command.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.io.internal.job.Job;
import org.parasift.io.internal.job.JobInput;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.write.OutputNames;
import org.parasift.io.internal.write.OutputTarget;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option that names the output file. */
public final class SingleOutputOption {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description =
                    "Output file, created when the run completes (default: standard output). A name ending in .gz,"
                            + " .zst or .xz is compressed. Given a folder such as out/, the file is named after the command.")
    private @Nullable String output;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec verb;

    public boolean toFile() {
        return file().isPresent();
    }

    /** The file, if one was named. */
    public Optional<Path> file() {
        return file(output, Objects.requireNonNull(verb));
    }

    /** Resolves a value of this option: a folder gets a file named after the command. */
    public static Optional<Path> file(@Nullable String output, CommandSpec verb) {
        if (output == null || output.equals("-")) {
            return Optional.empty();
        }
        Path path = Path.of(output);
        return Optional.of(OptionValues.isFolder(output) ? path.resolve(name(verb)) : path);
    }

    /** Returns the format that the output name selects, unless {@code --to} was given. */
    public <F extends Enum<F>> F format(F chosen, List<F> bySuffix) {
        return namedFormat(chosen, bySuffix).orElse(chosen);
    }

    /** Returns what selects the format, given the {@link #namedFormat}. */
    public OutputTarget.Choice choice(Optional<?> named) {
        if (Objects.requireNonNull(verb).commandLine().getParseResult().hasMatchedOption("--to")) {
            return OutputTarget.Choice.OPTION;
        }
        return named.isPresent() ? OutputTarget.Choice.SUFFIX : OutputTarget.Choice.DEFAULT;
    }

    /** Returns the format of {@code --to}, or else that of the output name, or empty if the user has named none. */
    public <F extends Enum<F>> Optional<F> namedFormat(F chosen, List<F> bySuffix) {
        CommandSpec command = Objects.requireNonNull(verb);
        return command.commandLine().getParseResult().hasMatchedOption("--to")
                ? Optional.of(chosen)
                : file().flatMap(file -> format(command, file, bySuffix, OutputNames.BINARY_TABLES));
    }

    /**
     * Returns the format that a file name selects, ignoring a compression suffix.
     *
     * @param unsupported a pattern for the upper-case suffixes that are usage errors
     */
    public static <F extends Enum<F>> Optional<F> format(
            CommandSpec command, Path file, List<F> formats, String unsupported) {
        if (OutputNames.isUnwritable(file, unsupported) || expectsWord(command, OutputNames.uncompressed(file))) {
            throw new ParameterException(
                    command.commandLine(),
                    file + ": " + command.name() + " cannot write this format; " + OutputNames.ADVICE);
        }
        return OutputNames.format(file, formats);
    }

    /** Returns whether an input and the output are both named as Word or RTF files. Other input may be written under any name. */
    private static boolean expectsWord(CommandSpec command, String output) {
        return FolderFiles.isWord(output)
                && command.positionalParameters().stream()
                        .flatMap(inputs -> inputs.stringValues().stream())
                        .anyMatch(FolderFiles::isWord);
    }

    private Optional<Path> folder() {
        return output != null && OptionValues.isFolder(output) ? file().map(Path::getParent) : Optional.empty();
    }

    /** Returns the output folder, if one was named, for a command that writes several files. */
    public Optional<Path> takeFolder() {
        Optional<Path> folder = folder();
        output = folder.isPresent() ? null : output;
        return folder;
    }

    /** Returns the default file name in a folder, such as {@code classify.csv}. */
    private static String name(CommandSpec verb) {
        if (verb.name().equals("templates")) {
            return "templates.csv";
        }
        OptionSpec form = verb.findOption("--to");
        Object value = form == null ? "" : form.getValue();
        String to = value.toString().toLowerCase(Locale.ROOT);
        return verb.name() + "." + (List.of("csv", "tsv", "jsonl", "json").contains(to) ? to : "txt");
    }

    /** Returns the file, if one was named, after creating the folder that was named instead of it. */
    public Optional<Path> prepare() throws IOException {
        Optional<Path> folder = folder();
        if (folder.isPresent()) {
            Files.createDirectories(folder.get());
        }
        return file();
    }

    /** Runs a job into this output. */
    public void run(JobInput input, Job.Body body) throws IOException {
        Job.run(input.context(), input.names(), prepare(), body);
    }

    /** Runs a job that can be resumed, which requires the same settings. */
    public void runResumable(JobInput input, boolean resume, Supplier<String> settings, Job.Body body)
            throws IOException {
        Job.runResumable(input.context(), input.names(), prepare(), List.of(), resume, settings, body);
    }
}
