package org.parasift.cli.internal.columns;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.cli.internal.arguments.GivenArguments;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.ShellWords;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.read.InputFiles;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.InputException;
import org.parasift.train.io.Field;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Reads a file of labelled data. Only if that fails does it examine the columns, so a file that can be read as requested
 * always is. Training then continues if there is just one choice; otherwise the error has a complete command to copy.
 */
public final class LabelledInput {
    /** A pipe is held in memory up to this size, so that it can be read again. */
    private static final int MAX_HELD =
            (int) Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 16);

    /** The options of {@code train}, besides those for reading, that are certain to apply with {@code --multi-label}. */
    private static final Set<String> FOR_ANY_MODEL =
            Set.of("--output", "--seed", "--recipe", "--vectors", "--from-scratch");

    private final Console console;
    private final CommandSpec command;
    private final TableSource source;
    private final boolean piped;

    /** What follows the {@link #source} in a pipe that is too long to hold. */
    private final Optional<InputStream> rest;

    private ReadingPlan plan;
    private boolean training = true;

    /** Reads and checks the data. */
    public interface Parser<T> {
        T parse(InputStream in, String name, CorpusOptions options) throws IOException;
    }

    /** Prepares to read a file, a named pipe, or - for standard input, for training. */
    public LabelledInput(Console console, CommandSpec command, Path file, ReadingPlan plan) throws IOException {
        this.console = console;
        this.command = command;
        this.plan = plan;
        String name = file.toString();
        this.piped = name.equals(InputFiles.STANDARD_INPUT) || !Files.isRegularFile(file);
        InputStream pipe = piped ? InputFiles.open(name, console.in()) : InputStream.nullInputStream();
        byte[] held = pipe.readNBytes(MAX_HELD);
        this.rest = held.length == MAX_HELD ? Optional.of(pipe) : Optional.empty();
        if (rest.isEmpty()) {
            pipe.close();
        }
        this.source = new TableSource(
                InputFiles.shown(name),
                () -> piped ? new ByteArrayInputStream(held) : Files.newInputStream(file),
                plan.options().encoding(),
                plan.options().json(),
                plan.options().largest());
    }

    /** Reads the data to test a model instead, with the columns that its manifest lists. */
    public void forModel(Map<String, String> manifest) {
        training = false;
        ModelColumns columns = new ModelColumns(manifest, command, plan.columns());
        plan = plan.with(columns.select(List.of(source), console));
        plan = columns.encoding(List.of(source), console)
                .map(plan::withEncoding)
                .orElse(plan);
    }

    /** Returns the columns in use, which {@link #read} may change. */
    public Map<Field, String> columns() {
        return plan.columns();
    }

    /** Reads the data. Throws {@link AdviceException} if other options may help, and otherwise {@link InputException}. */
    public <T> T read(Parser<T> parser) throws IOException {
        try {
            return parse(parser, plan);
        } catch (InputException failure) {
            if (rest.isPresent()) {
                throw failure;
            }
            Optional<ColumnChoice> choice = ColumnChoice.of(source, plan);
            if (choice.isPresent()) {
                return readWith(choice.get(), parser, failure);
            }
            // Programs such as the Python package use pipes, and a command is of no use to their users.
            throw piped ? failure : withRemedies(failure, Map.of());
        }
    }

    private <T> T parse(Parser<T> parser, ReadingPlan how) throws IOException {
        try (InputStream start = source.bytes().open()) {
            InputStream in = rest.isPresent() ? new SequenceInputStream(start, rest.get()) : start;
            return parser.parse(in, source.name(), how.options());
        }
    }

    private <T> T readWith(ColumnChoice choice, Parser<T> parser, InputException failure) throws IOException {
        Map<Field, String> columns = choice.best();
        plan = plan.with(columns);
        if (training && choice.isCertain()) {
            console.complain(source.name() + ": " + choice.notice());
            try {
                return parse(parser, plan);
            } catch (InputException next) {
                throw withRemedies(next, columns);
            }
        }
        List<String> advice = new ArrayList<>(choice.describe());
        if (!columns.isEmpty()) {
            List<Remedy> remedies =
                    new RemedySearch(source, plan, training).run().orElse(List.of());
            advice.addAll(suggest("Check the columns in this command, and run it:", columns, remedies));
        }
        String message = String.valueOf(failure.getMessage());
        boolean ambiguous = message.contains("(expected one; see --");
        throw new AdviceException(ambiguous ? message : source.name() + ": " + choice.problem(), advice, failure);
    }

    private RuntimeException withRemedies(InputException failure, Map<Field, String> columns) throws IOException {
        List<Remedy> remedies = new RemedySearch(source, plan, training).run().orElse(List.of());
        return remedies.isEmpty()
                ? failure
                : new AdviceException(
                        String.valueOf(failure.getMessage()),
                        suggest("To use the file as it is, run:", columns, remedies),
                        failure);
    }

    /** Explains the remedies, and ends with the user's command after adding them and the columns. */
    private List<String> suggest(String heading, Map<Field, String> columns, List<Remedy> remedies) {
        List<String> lines = new ArrayList<>();
        List<String> added = new ArrayList<>(ModelColumns.options(columns));
        for (Remedy remedy : remedies) {
            added.addAll(remedy.words());
            lines.add(ShellWords.line(remedy.words()) + " " + remedy.effect() + ".");
        }
        Set<String> names = added.stream().map(word -> word.split("=", 2)[0]).collect(Collectors.toSet());
        List<OptionSpec> omitted = names.contains("--multi-label") ? singleLabelOptions() : List.of();
        omitted.forEach(
                option -> lines.add(option.longestName() + " is left out, because it may not apply to such a model."));
        List<String> words = new ArrayList<>(GivenArguments.without(
                command,
                option -> omitted.contains(option) || Stream.of(option.names()).anyMatch(names::contains)));
        words.addAll(added);
        lines.add(heading);
        lines.add("  parasift " + ShellWords.line(words));
        return lines;
    }

    private List<OptionSpec> singleLabelOptions() {
        Set<String> forReading = command.mixins().values().stream()
                .map(mixin -> mixin.optionsMap().keySet())
                .filter(names -> names.contains("--label-column"))
                .findFirst()
                .orElse(Set.of());
        return command.commandLine().getParseResult().matchedOptionsSet().stream()
                .filter(option ->
                        !FOR_ANY_MODEL.contains(option.longestName()) && !forReading.contains(option.longestName()))
                .toList();
    }
}
