package org.parasift.cli.common;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.features.internal.column.MissingColumnException;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.job.JobContext;
import org.parasift.io.internal.job.RecordCounts;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.output.OutputFiles;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.problem.CommandLineWording;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Wording;
import org.parasift.io.internal.stream.Notices;

/**
 * A command's standard streams, their terminal properties, and the project folder. Results go to {@link #out()} and messages to
 * {@link #err()}; both are UTF-8 with line feeds in every locale.
 */
public final class Console implements JobContext {
    /** Describes which streams are terminals, and the line width. */
    public record Terminal(boolean out, boolean err, int columns) {
        public static final Terminal NONE = new Terminal(false, false);

        private static final int USUAL = 80;

        /** The default width. */
        public Terminal(boolean out, boolean err) {
            this(out, err, USUAL);
        }

        /** Parses the launcher's description: the descriptors {@code 1} and {@code 2} in any order, and the width if known. */
        public static Terminal parse(String streams, String width) {
            boolean known = width.matches("[1-9][0-9]{0,3}");
            return new Terminal(streams.contains("1"), streams.contains("2"), known ? Integer.parseInt(width) : USUAL);
        }
    }

    private static final int HELP = 100;

    private final InputStream in;
    private final RecordOutput out;
    private final MessageStream messages;
    private final Path root;
    private final Terminal terminal;
    private final boolean colours;
    private final RecordCounts counts = new RecordCounts();

    /** The Python package sets this property, except when it runs the command line for a user. */
    private final Wording wording = switch (System.getProperty("parasift.wording", "")) {
        case "python-texts" -> PythonWording.TEXTS;
        case "python-requests" -> PythonWording.REQUESTS;
        default -> CommandLineWording.OPTIONS;
    };

    private @Nullable OutputFiles files;
    private List<String> inputs = List.of();
    private @Nullable InputPermissions readers;

    /** Wraps the streams of this process, as the launcher describes them if there is one. */
    public static Console ofProcess() {
        Terminal terminal = Terminal.parse(
                Objects.requireNonNullElseGet(System.getProperty("parasift.terminal"), Terminals::descriptors),
                System.getProperty("parasift.columns", ""));
        return new Console(
                System.in,
                new RecordOutput(StandardStream.output(terminal.out()), "standard output"),
                StandardStream.error(terminal.err()),
                Path.of(System.getProperty("parasift.root", ".")),
                terminal,
                Objects.requireNonNullElse(System.getenv("NO_COLOR"), "").isEmpty());
    }

    public Console(
            InputStream in, RecordOutput out, OutputStream err, Path root, Terminal terminal, boolean coloursWanted) {
        this.in = in;
        this.out = out;
        this.messages = new MessageStream(err, terminal.err(), terminal.out(), terminal.columns());
        this.root = root.toAbsolutePath().normalize();
        this.terminal = terminal;
        this.colours = coloursWanted;
    }

    /** Creates a console without input or terminals. */
    public Console(RecordOutput out, OutputStream err, Path root) {
        this(InputStream.nullInputStream(), out, err, root, Terminal.NONE, false);
    }

    @Override
    public InputStream in() {
        return in;
    }

    @Override
    public RecordOutput out() {
        return out;
    }

    /** Flushed at the end of every line. */
    public PrintWriter err() {
        return messages.writer();
    }

    MessageStream messages() {
        return messages;
    }

    /** Returns the record counts that are printed when the command ends. */
    @Override
    public RecordCounts counts() {
        return counts;
    }

    /** Returns the folder that contains the seeds and models. */
    public Path root() {
        return root;
    }

    /** Returns the maximum length of a help line. */
    public int helpWidth() {
        return terminal.out() ? Math.clamp(terminal.columns(), 60, HELP) : HELP;
    }

    /** Returns whether messages go to a terminal. */
    public boolean isTalkOnTerminal() {
        return terminal.err();
    }

    /** Returns whether standard output is a terminal. */
    public boolean isOutputOnTerminal() {
        return terminal.out();
    }

    /** Returns whether results on standard output may be coloured. */
    public boolean isColoured() {
        return colours && terminal.out();
    }

    /** Prints a message line. */
    public void say(String line) {
        messages.say(line);
    }

    /**
     * Prints a summary to standard output, or to standard error if the result itself goes to standard output. A closed pipe does
     * not end the command, which may still have files to write.
     */
    public void describe(CharSequence text, boolean resultOnStandardOutput) throws IOException {
        if (resultOnStandardOutput) {
            say(text.toString().stripTrailing());
            return;
        }
        try {
            out.write(text);
            out.flush();
        } catch (RecordOutput.ClosedPipeException e) {
            // The reader wants no more, and further output is discarded.
        }
    }

    /** Prints an error or warning as one line that begins with the program's name. */
    @Override
    public void complain(String message) {
        say("parasift: " + message.replace('\n', ' ').replace('\r', ' '));
    }

    @Override
    public Wording wording() {
        return wording;
    }

    /** Reports what a reader skipped or guessed, and how many malformed sequences it replaced. */
    @Override
    public void tell(Notices notices, long replaced) {
        tell(notices.problems(), notices.skipped(), replaced);
    }

    /** Does the same for the reader of labelled data, given the skipped rows by cause. */
    public void tell(List<Problem> problems, Map<String, Long> skipped, long replaced) {
        problems.forEach(this::complain);
        skipped.forEach(counts::skip);
        if (replaced > 0) {
            complain(NumberFormats.count(replaced, "malformed sequence") + " replaced by U+FFFD");
        }
    }

    /** Registers the files and folders from which the command's results are derived. */
    public synchronized void reading(List<String> names) {
        inputs = List.copyOf(names);
        readers = null;
    }

    /** Returns who may read the command's results. The inputs are examined at the first call. */
    @Override
    public synchronized InputPermissions readers() throws IOException {
        if (readers == null) {
            readers = InputPermissions.of(inputs);
        }
        return readers;
    }

    /** Registers the files being written; {@link #end} leaves them resumable. */
    @Override
    public void writing(OutputFiles open) {
        files = open;
    }

    @Override
    public ProgressBar progress(boolean resultsOnStandardOutput) {
        return new ProgressBar(messages, resultsOnStandardOutput, System::nanoTime);
    }

    /** Describes a JSON record that lacks a feature column. In any other format all records lack it, so the run ends. */
    @Override
    public Optional<Problem> problemOfRecord(InputDocument document, RuntimeException failure) {
        if (!(failure instanceof MissingColumnException missing)) {
            return Optional.empty();
        }
        String file = InputFiles.shown(document.origin().file());
        String what = "no feature column " + Quoting.quote(missing.column());
        String expected = "it in every record, blank or null if unknown, because the model was trained with it";
        if (document.origin().json().isEmpty()) {
            throw new InvalidInputException(file, 0, what, expected);
        }
        return Optional.of(Problem.of(what, expected).at(file + " (id " + document.id() + ")"));
    }

    /** Ends the output at a record boundary when the JVM shuts down, keeping finished records. */
    public void end() {
        out.end();
        OutputFiles open = files;
        if (open != null) {
            open.interrupt();
        }
        messages.status("");
    }
}
