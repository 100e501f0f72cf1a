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
import org.parasift.cli.common.AdviceException;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.ShellWords;
import org.parasift.cli.common.options.ReadingOptions;
import org.parasift.cli.internal.arguments.GivenArguments;
import org.parasift.io.internal.columns.ColumnGuess;
import org.parasift.io.internal.columns.ColumnRequest;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.problem.CommandLineWording;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.data.FurtherColumns;
import org.parasift.train.internal.data.LabelledReader;
import org.parasift.train.internal.data.TrainingColumns;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Reads a file or pipe of labelled data for a command. If the columns are unclear, the error has a complete command to copy.
 */
public final class LabelledInput {
    /** A pipe is held in memory up to this size, so that it can be read again. */
    private static final int MAX_HELD =
            (int) Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 16);

    private final Console console;
    private final CommandSpec command;
    private final TableSource source;
    private final boolean piped;
    private final boolean multiLabel;

    /** What follows the {@link #source} in a pipe that is too long to hold. */
    private final Optional<InputStream> rest;

    private CorpusOptions options;
    private boolean training = true;
    private Map<String, String> manifest = Map.of();

    /** Prepares to read a file, a named pipe, or - for standard input, for training. */
    public LabelledInput(Console console, CommandSpec command, Path file, CorpusOptions options, boolean multiLabel)
            throws IOException {
        this.console = console;
        this.command = command;
        this.options = options;
        this.multiLabel = multiLabel;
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
                options.encoding(),
                options.isJson(),
                options.largestRecord());
    }

    /** Reads the data for another purpose than training, with the columns that a model's manifest lists, if any. */
    public void forModel(Map<String, String> modelManifest) {
        training = false;
        manifest = modelManifest;
    }

    /** Reads a file after the first of a run. It may have the default names instead of that file's columns. */
    public void asFurtherFile() {
        Set<Field> given = columns().keySet().stream()
                .filter(ReadingOptions.given(command))
                .collect(Collectors.toSet());
        options = FurtherColumns.of(source, options, given, console::complain);
    }

    /** Returns the columns in use, which {@link #read} may change. */
    public Map<Field, String> columns() {
        return TrainingColumns.byField(options.columns());
    }

    /** Reads the data. Throws {@link AdviceException} if other options may help, and otherwise {@link InputException}. */
    public <T> T read(LabelledReader.Parser<T> parser) throws IOException {
        Map<Field, String> requested = columns();
        if (multiLabel) {
            requested.remove(Field.PARAGRAPH); // texts with several labels are never joined into articles
        }
        ColumnRequest request =
                ColumnRequest.of(requested, ReadingOptions.given(command), TrainingColumns.in(manifest), false);
        LabelledReader reader = new LabelledReader(source, options, request, training, console::complain);
        options = reader.options();
        if (rest.isPresent()) {
            try (InputStream in = new SequenceInputStream(source.bytes().open(), rest.get())) {
                return parser.parse(in, source.name(), options);
            }
        }
        try {
            T data = reader.read(parser);
            options = reader.options();
            return data;
        } catch (InputException failure) {
            if (reader.question().isPresent()) {
                throw ask(reader.question().get(), failure);
            }
            // Programs such as the Python package use pipes, and options are of no use to their users.
            throw piped ? failure : withAdvice(failure);
        }
    }

    private AdviceException ask(ColumnGuess guess, InputException failure) {
        List<String> advice = new ArrayList<>(new CandidateList(guess).describe());
        if (!guess.best().isEmpty()) {
            advice.add("Check the columns in this command, and run it:");
            advice.add("  parasift " + ShellWords.line(commandWith(guess.best())));
        }
        Problem problem = IoMessages.problemOf(failure);
        boolean isAmbiguous = problem.kind() == Problem.Kind.AMBIGUOUS_FIELD;
        return new AdviceException(isAmbiguous ? problem : guess.problem().at(source.name()), advice, failure);
    }

    /** Returns the user's arguments with options that select these columns. */
    private List<String> commandWith(Map<Field, String> columns) {
        Set<String> names = columns.keySet().stream().map(LabelledInput::option).collect(Collectors.toSet());
        List<String> words = new ArrayList<>(GivenArguments.without(
                command, option -> Stream.of(option.names()).anyMatch(names::contains)));
        // A separate word that starts with - or @ would be taken for an option or a file of arguments.
        columns.forEach((field, name) -> words.addAll(
                name.startsWith("-") || name.startsWith("@")
                        ? List.of(option(field) + "=" + name)
                        : List.of(option(field), name)));
        return words;
    }

    private static String option(Field field) {
        return CommandLineWording.option(field.setting());
    }

    /** Mentions {@code --lenient} if a record is at fault and the problem names no setting of its own. */
    private RuntimeException withAdvice(InputException failure) {
        Problem problem = IoMessages.problemOf(failure);
        return failure.line() == 0 || problem.mentionsSetting() || options.lenient() || options.strict()
                ? failure
                : new AdviceException(
                        problem,
                        List.of("--lenient skips malformed records, if the rest of the file can be read."),
                        failure);
    }
}
