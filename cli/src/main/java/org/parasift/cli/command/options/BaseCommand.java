package org.parasift.cli.command.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.common.Hints;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.output.MarkedOutput;
import org.parasift.io.internal.output.ProtectedFiles;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command. Picocli sets its annotated fields from the options before calling it. */
@Command(mixinStandardHelpOptions = true)
@SuppressWarnings("NullAway.Init") // the fields are set before the command is used
public abstract class BaseCommand implements Callable<Integer> {
    public Console console;

    public ProtectedFiles guard;

    @Spec
    public CommandSpec spec;

    /** The {@link ExitCode}, for a command that reports an error without throwing it. */
    protected int exitCode = ExitCode.DONE;

    /** Sets the command's streams. */
    public final BaseCommand on(Console streams) {
        console = streams;
        return this;
    }

    protected abstract void run() throws IOException;

    @Override
    public final Integer call() throws IOException {
        Optional<String> misplaced = Hints.misplacedModel(spec, List.of());
        check(misplaced.isEmpty(), misplaced.orElse(""));
        findInput();
        console.reading(sources());
        guard = checkFiles();
        Optional<MarkedOutput> unnamed = unnamedOutput();
        runChecked();
        unnamed.ifPresent(MarkedOutput::markFinished);

        console.out().flush();
        return exitCode;
    }

    /** Finds the input before the files are checked. */
    void findInput() throws IOException {}

    /** Runs the command once the files are checked. */
    void runChecked() throws IOException {
        run();
    }

    /** Returns the settings that select the files in a folder of articles. */
    ReadSettings folderSettings() {
        OptionSpec from = spec.findOption("--from");
        return ReadSettings.DEFAULT.withFormat(from == null ? null : from.getValue());
    }

    /** Lists the inputs from which the results are derived, and which determine who may read them. */
    private List<String> sources() {
        List<ArgSpec> arguments = new ArrayList<>(spec.positionalParameters());
        for (String name : sourceOptions()) {
            Optional.ofNullable(spec.findOption(name)).ifPresent(arguments::add);
        }
        return arguments.stream()
                .flatMap(argument -> argument.stringValues().stream())
                .toList();
    }

    /** Returns the options that name further such inputs. A model that is written contains the one that it starts from. */
    protected List<String> sourceOptions() {
        boolean writesModel = spec.options().stream()
                .flatMap(option -> Stream.of(option.converters()))
                .anyMatch(OptionValues.ModelPath.class::isInstance);
        return writesModel ? List.of("--unlabelled", "--model") : List.of();
    }

    /** Returns the file whose name the command chooses because {@code -o} names a folder. It must not be the user's. */
    private Optional<MarkedOutput> unnamedOutput() throws IOException {
        OptionSpec option = spec.findOption("--output");
        Object value = option == null ? null : option.getValue();
        if (!(value instanceof String name) || !OptionValues.isFolder(name)) {
            return Optional.empty();
        }
        Path file = SingleOutputOption.file(name, spec).orElseThrow();
        MarkedOutput output = new MarkedOutput(file, false, spec.name() + " --output");
        check(
                !Files.isRegularFile(file) || output.isUnchanged(),
                file
                        + ": -o would overwrite a file that Parasift did not write, or that has been edited (name the file)");
        return Optional.of(output);
    }

    /** Checks that no output replaces an input. Commands with other output options override this. */
    protected ProtectedFiles checkFiles() throws IOException {
        Set<String> options = Set.of("--output", "--report", "--json", "--predictions");
        return protect(options, OverwriteGuard.outputs(spec, options), false, false);
    }

    /** Checks the files of a command that overrides {@link #checkFiles}; see {@link OverwriteGuard#check}. */
    protected final ProtectedFiles protect(
            Set<String> outputOptions, List<OverwriteGuard.Output> outputs, boolean inPlace, boolean fillsFolder)
            throws IOException {
        return new OverwriteGuard(spec, folderSettings()).check(outputOptions, outputs, inPlace, fillsFolder);
    }

    /** Fails with a usage error unless the condition holds. */
    public final void check(boolean holds, String message) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    /** Fails with a usage error if an option was given; {@code reason} follows its name in the message. */
    protected final void refuse(String option, String reason) {
        check(!spec.commandLine().getParseResult().hasMatchedOption(option), option + " " + reason);
    }

    /** Looks up a command by name; null selects the program itself. */
    public final CommandSpec verb(@Nullable String name) {
        Map<String, CommandLine> verbs = spec.root().subcommands();
        CommandLine named = name == null ? spec.root().commandLine() : verbs.get(name);
        if (named == null) {
            String likely = Hints.forCommand(String.valueOf(name), verbs.keySet());
            String all = String.join(", ", verbs.keySet());
            throw new ParameterException(
                    spec.commandLine(), "no command '" + name + "' (" + likely + "expected one of " + all + ")");
        }
        return named.getCommandSpec();
    }
}
