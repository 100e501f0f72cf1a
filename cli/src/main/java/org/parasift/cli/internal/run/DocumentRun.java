package org.parasift.cli.internal.run;

import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.command.options.InputOptions;
import org.parasift.cli.internal.TemplateCoverage;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.OutputFiles;
import org.parasift.cli.output.ProgressBar;
import org.parasift.features.internal.column.MissingColumnException;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.predictions.Layout;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.write.Rescue;
import org.parasift.train.corpus.InputException;

/**
 * Reads and processes documents, and writes the results in input order, so the output is the same for any number of threads. Also
 * shows progress and counts records. Used by all commands that write one record per input record.
 */
public final class DocumentRun {
    /** Receives finished records in order. */
    public interface Sink<R> {
        void write(InputDocument document, R record) throws IOException;

        /** Receives an article that was read but could not be processed, before its failure is written. */
        default void failed(InputDocument.Text text) throws IOException {}

        /** Returns whether a record is to be neither written nor reported as a failure. Called in input order. */
        default boolean ignores(InputDocument document) {
            return false;
        }

        /** Skips a record that an interrupted run has written. */
        default void skip(InputDocument document) throws IOException {}

        /** Called after the last record. */
        default void end(InputDocuments documents) throws IOException {}
    }

    /** A processed record. The document is the one that was read, or its failure. */
    private record Done<R>(InputDocument read, InputDocument document, R record) {}

    /** A processed record, with the checksum of its input if the run has checkpoints. */
    private record Checked<R>(Done<R> done, long checksum) {}

    /** An odd number that makes the checksum of the input depend on the order of its records. */
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final Console console;
    private final InputOptions input;
    private final @Nullable OutputFiles files;
    private final ProgressBar progress;
    private final Map<Layout, Long> layouts = new EnumMap<>(Layout.class);
    private final ListedIds listedIds;
    private InputReadings readings;
    private Consumer<InputDocument.Text> observer = text -> {};
    private Workload workload = Workload.FAST;
    private long before;
    private long records;
    private long failed;
    private boolean replacesInput;

    /** The checksum of the records so far, and of any columns that their stream changed. */
    private long inputChecksum;

    /**
     * Prepares a run.
     *
     * @param rescue the ids to warn about if no record has them
     * @param files counts the records so that the run can be resumed; null if the output is not a file
     */
    public DocumentRun(
            Console console,
            InputOptions input,
            Rescue rescue,
            @Nullable OutputFiles files,
            boolean resultsOnStandardOutput) {
        this.console = console;
        this.input = input;
        this.readings = InputReadings.streaming(console, input);
        this.listedIds = new ListedIds(rescue, console);
        this.files = files;
        this.progress = new ProgressBar(console, resultsOnStandardOutput);
    }

    /** Takes the records from an input that is also read by others. */
    public DocumentRun from(InputReadings shared) {
        readings = shared;
        return this;
    }

    /** Passes the site of every article to a check, including the articles that an interrupted run has finished. */
    public DocumentRun checking(TemplateCoverage coverage) {
        observer = text -> coverage.add(text.templateSiteSupplier());
        return this;
    }

    /** Sets whether the output replaces the input. A failed record then ends the run, because it would be lost. */
    public DocumentRun replacingInput(boolean replaces) {
        replacesInput = replaces;
        return this;
    }

    /** Prepares for records that take far longer to process than to read. This reads files once in advance. */
    public void expectSlowRecords() {
        workload = Workload.slow(InputReadings.streaming(console, input), input);
        progress.restart();
    }

    /** Processes all documents that an interrupted run has not finished, and returns the exit code. */
    public <R> int run(Function<InputDocument, R> work, Sink<R> sink) throws IOException {
        boolean hasUnreadRest;
        try (progress;
                InputReadings.Reading documents = readings.open();
                OrderedTasks<Checked<R>> tasks =
                        new OrderedTasks<>(input.threads(), done -> write(done, sink, documents))) {
            InputDocuments reader = documents.reader();
            reader.onIdle(() -> tasks.flush(reader::isInputReady, () -> flush(console, files)));
            skip(documents, sink);
            while (documents.hasNext()) {
                InputDocument document = documents.next();
                tasks.submit(
                        Math.max(size(document), workload.minSize()),
                        () -> new Checked<>(
                                done(document, own -> work.apply(worded(own))),
                                files == null ? 0 : RecordChecksum.of(document)));
            }
            tasks.finish();
            sink.end(reader);
            hasUnreadRest = reader.notices().hasUnreadRest();
            console.tell(reader.notices(), reader.replaced());
            listedIds.warn();
        }
        return exitCode(hasUnreadRest || (failed > 0 && !input.lenient()), failed == records, files);
    }

    /** Returns the exit code of a finished run. One that failed without any result leaves an existing output as it is. */
    static int exitCode(boolean hasFailed, boolean hasNoResult, @Nullable OutputFiles files) throws IOException {
        if (hasFailed && hasNoResult && files != null) {
            files.keepExisting();
        }
        return hasFailed ? ExitCode.BAD_INPUT : ExitCode.DONE;
    }

    public long records() {
        return records;
    }

    /** Estimates the memory and work that a record needs, in chars. */
    public static long size(InputDocument document) {
        long size = document.origin().size();
        return document instanceof InputDocument.Text text
                ? Math.max(size, text.article().text().length())
                : size;
    }

    static void flush(Console console, @Nullable OutputFiles files) throws IOException {
        console.out().flush();
        if (files != null) {
            files.flush();
        }
    }

    /** Enables the final summary of count, layout and speed, printed if there are several records. */
    public void sum() {
        if (records > 1 || console.isTalkOnTerminal()) {
            String details = details();
            console.counts().tell(details.isEmpty() ? "" : "; " + details);
        }
    }

    /** Returns whether the only record failed, in which case its error says everything. */
    public boolean isSingleFailure() {
        return records == 1 && failed == 1;
    }

    /** Describes the layout of plain text and the speed of a long run; empty if there is neither. */
    public String details() {
        StringJoiner found = new StringJoiner(", ", "plain text with ", "").setEmptyValue("");
        layouts.forEach((layout, count) ->
                found.add(layout.words() + (layouts.size() > 1 ? " " + NumberFormats.grouped(count) : "")));
        double seconds = progress.seconds();
        if (seconds < 2) {
            return found.toString();
        }
        return found + (layouts.isEmpty() ? "" : "; ") + progress.rate(records - before) + " for "
                + ProgressBar.clockTime(seconds);
    }

    private <R> void skip(InputReadings.Reading documents, Sink<R> sink) throws IOException {
        if (files == null) {
            return;
        }
        failed = files.failed();
        console.counts().failedBefore(failed);
        for (long i = 0; i < files.records() && documents.hasNext(); i++) {
            InputDocument document = documents.next();
            count(document);
            addToChecksum(document, RecordChecksum.of(document));
            if (!sink.ignores(document)) {
                sink.skip(document);
            }
        }
        if (files.records() > 0) {
            requireSameInput(files, inputChecksum);
        }
        before = records;
    }

    /** Throws unless the input begins with the records that an interrupted run has finished. */
    static void requireSameInput(OutputFiles files, long checksum) throws IOException {
        if (!files.landmark().equals(Long.toHexString(checksum))) {
            throw changedInput();
        }
    }

    /** Another record limit can split the same input differently. */
    static IOException changedInput() {
        return new IOException("cannot resume, because the input no longer has the records that the interrupted run"
                + " read (expected the same input and --largest-record, or start again without --resume)");
    }

    private void addToChecksum(InputDocument read, long checksum) {
        String columns = read instanceof InputDocument.Text text
                ? input.changesIn(text.origin().file())
                : "";
        inputChecksum = (inputChecksum + checksum + columns.hashCode() + 1) * MULTIPLIER;
    }

    /** Processes an article that an interrupted run has already counted. Returns nothing if it fails, as it may have then. */
    public static <R> Optional<R> repeat(InputDocument.Text article, Function<InputDocument.Text, R> work) {
        Function<InputDocument, Optional<R>> unlessFailed = document ->
                document instanceof InputDocument.Text text ? Optional.of(work.apply(text)) : Optional.empty();
        return done(article, unlessFailed).record();
    }

    /** Makes the reason of a failed record, which is part of the output, that of the front end. */
    private InputDocument worded(InputDocument document) {
        return document instanceof InputDocument.Failed failure ? failure.in(console.wording()) : document;
    }

    /** Turns a record that is rejected or exhausts the heap into a failed record. */
    private static <R> Done<R> done(InputDocument document, Function<InputDocument, R> work) {
        Problem problem;
        try {
            return new Done<>(document, document, work.apply(document));
        } catch (InputException | InvalidInputException e) {
            problem = IoMessages.problemOf(e);
        } catch (MissingColumnException e) {
            problem = withoutColumn(document, e.column());
        } catch (OutOfMemoryError e) {
            // This record's memory is collectable by now, and the others may need less.
            int paragraphs = document instanceof InputDocument.Text text
                    ? text.article().paragraphs().size()
                    : 0;
            problem = Problem.of("out of memory with " + NumberFormats.count(paragraphs, "paragraph"))
                    .withRemedy(Setting.LARGER_HEAP)
                    .at(document.id());
        }
        InputDocument failure = document instanceof InputDocument.Text text
                ? text.failed(problem)
                : new InputDocument.Failed(document.id(), problem, document.origin());
        return new Done<>(document, failure, work.apply(failure));
    }

    /** Describes a JSON record that lacks a feature column. In any other format all records lack it, so the run ends. */
    private static Problem withoutColumn(InputDocument document, String column) {
        String file = InputFiles.shown(document.origin().file());
        String what = "no feature column " + MalformedDataException.quote(column);
        String expected = "it in every record, blank or null if unknown, because the model was trained with it";
        if (document.origin().json().isEmpty()) {
            throw new InputException(file, 0, what, expected);
        }
        return Problem.of(what, expected).at(file + " (id " + document.id() + ")");
    }

    private <R> void write(Checked<R> checked, Sink<R> sink, InputReadings.Reading documents) throws IOException {
        Done<R> done = checked.done();
        boolean wanted = !sink.ignores(done.read());
        if (wanted && done.document() instanceof InputDocument.Failed failure) {
            if (replacesInput) {
                throw new ProblemException(failure.problem().and("the input was left unchanged"));
            }
            if (input.strict()) {
                throw new ProblemException(failure.problem());
            }
            fail(failure.problem().in(console.wording()));
            noteIfUndecodable(failure.problem(), input, files);
            if (done.read() instanceof InputDocument.Text text) {
                sink.failed(text);
            }
        }
        count(done.document());
        if (wanted) {
            sink.write(done.document(), done.record());
        }
        if (files != null) {
            addToChecksum(done.read(), checked.checksum());
            files.done(records, failed, Long.toHexString(inputChecksum));
        }
        if (progress.isDue()) {
            double share = workload.share(records, before, documents.share());
            progress.show(share, () -> console.counts() + ", " + progress.rate(records - before));
        }
    }

    /** Keeps a run that has lost a record to its charset from replacing a good output, unless failures are accepted. */
    static void noteIfUndecodable(Problem problem, InputOptions input, @Nullable OutputFiles files) {
        if (files != null && !input.lenient() && problem.isUndecodable()) {
            files.lackUndecodable();
        }
    }

    /** Counts a record that could not be processed. */
    public void fail(String reason) {
        failed++;
        console.counts().fail(reason);
        console.complain(reason);
    }

    private void count(InputDocument document) {
        records++;
        console.counts().add(1);
        listedIds.add(document);
        if (document instanceof InputDocument.Text text) {
            observer.accept(text);
            if (text.origin().format() == Format.TEXT
                    && !text.article().paragraphs().isEmpty()) {
                layouts.merge(Layout.of(text.article()), 1L, Long::sum);
            }
        }
    }
}
