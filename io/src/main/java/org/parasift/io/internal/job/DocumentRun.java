package org.parasift.io.internal.job;

import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.predictions.Layout;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.template.TemplateCoverage;
import org.parasift.io.internal.write.Rescue;

/** Processes the records of a job, and writes the results in input order, so the output is the same for any number of threads. */
public final class DocumentRun {
    /** A processed record. The document is the one that was read, or its failure. */
    private record Done<R>(InputDocument read, InputDocument document, R record) {}

    /** A processed record, with the checksum of its input if the run has checkpoints. */
    private record Checked<R>(Done<R> done, long checksum) {}

    /** An odd number that makes the checksum of the input depend on the order of its records. */
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final InputReadings readings;
    private final JobInput input;
    private final JobContext context;
    private final RunState state;
    private final Map<Layout, Long> layouts = new EnumMap<>(Layout.class);
    private ListedIds listedIds;
    private Consumer<InputDocument.Text> observer = _ -> {};
    private Workload workload = Workload.FAST;
    private boolean replacesInput;

    /** The checksum of the records so far, and of any columns that their stream changed. */
    private long inputChecksum;

    DocumentRun(InputReadings readings, RunState state) {
        this.readings = readings;
        this.input = readings.input();
        this.context = input.context();
        this.state = state;
        this.listedIds = new ListedIds(Rescue.NONE, context);
    }

    /** Warns about the listed ids that name no record, or several. */
    public DocumentRun checking(Rescue rescue) {
        listedIds = new ListedIds(rescue, context);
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

    /** Sets whether records take far longer to process than to read. Files are then read once in advance. */
    public DocumentRun withSlowRecords(boolean areSlow) {
        if (areSlow) {
            workload = Workload.slow(input);
            state.progress().restart();
        }
        return this;
    }

    /** Processes all records that an interrupted run has not finished. The work runs on several threads. */
    public <R> JobResult run(Function<InputDocument, R> work, RecordSink<R> sink) throws IOException {
        boolean hasUnreadRest;
        try (JobProgress _ = state.progress();
                InputReadings.Reading documents = readings.open();
                OrderedTasks<Checked<R>> tasks =
                        new OrderedTasks<>(input.threads(), done -> write(done, sink, documents))) {
            InputDocuments reader = documents.reader();
            reader.onIdle(() -> tasks.flush(reader::isInputReady, state::flush));
            skip(documents, sink);
            while (documents.hasNext()) {
                InputDocument document = documents.next();
                tasks.submit(
                        Math.max(size(document), workload.minSize()),
                        () -> new Checked<>(
                                done(context, document, own -> work.apply(worded(own))),
                                state.hasCheckpoints() ? RecordChecksum.of(document) : 0));
            }
            tasks.finish();
            sink.end(reader);
            hasUnreadRest = reader.notices().hasUnreadRest();
            context.tell(reader.notices(), reader.replaced());
            listedIds.warn();
        }
        return state.finish(hasUnreadRest, details());
    }

    /** Counts a record whose result could not be written. Only the sink may call it. */
    public void fail(Problem problem) {
        state.fail(problem);
    }

    /** Estimates the memory and work that a record needs, in chars. */
    public static long size(InputDocument document) {
        long size = document.origin().size();
        return document instanceof InputDocument.Text text
                ? Math.max(size, text.article().text().length())
                : size;
    }

    /** Processes an article that an interrupted run has already counted. Returns nothing if it fails, as it may have then. */
    public static <R> Optional<R> repeat(
            JobContext context, InputDocument.Text article, Function<InputDocument.Text, R> work) {
        Function<InputDocument, Optional<R>> unlessFailed = document ->
                document instanceof InputDocument.Text text ? Optional.of(work.apply(text)) : Optional.empty();
        return done(context, article, unlessFailed).record();
    }

    private <R> void skip(InputReadings.Reading documents, RecordSink<R> sink) throws IOException {
        while (state.records() < state.before() && documents.hasNext()) {
            InputDocument document = documents.next();
            count(document);
            addToChecksum(document, RecordChecksum.of(document));
            if (!sink.ignores(document)) {
                sink.skip(document);
            }
        }
        state.requireSameInput(inputChecksum);
    }

    private void addToChecksum(InputDocument read, long checksum) {
        String columns = read instanceof InputDocument.Text text
                ? input.changesIn(text.origin().file())
                : "";
        inputChecksum = (inputChecksum + checksum + columns.hashCode() + 1) * MULTIPLIER;
    }

    /** Makes the reason of a failed record, which is part of the output, that of the front end. */
    private InputDocument worded(InputDocument document) {
        return document instanceof InputDocument.Failed failure ? failure.in(context.wording()) : document;
    }

    /** Turns a record that is rejected or exhausts the heap into a failed record. */
    private static <R> Done<R> done(JobContext context, InputDocument document, Function<InputDocument, R> work) {
        Problem problem;
        try {
            return new Done<>(document, document, work.apply(document));
        } catch (InvalidInputException e) {
            problem = InputFiles.problemOf(e);
        } catch (RuntimeException e) {
            problem = context.problemOfRecord(document, e).orElseThrow(() -> e);
        } catch (OutOfMemoryError e) {
            // This record's memory is collectable by now, and the others may need less.
            int paragraphs = document instanceof InputDocument.Text text
                    ? text.article().paragraphs().size()
                    : 0;
            problem = Problem.of("out of memory")
                    .withDetail(" with " + NumberFormats.count(paragraphs, "paragraph"))
                    .withRemedy(Phrase.LARGER_HEAP)
                    .at(document.id());
        }
        InputDocument failure = switch (document) {
            case InputDocument.Text text -> text.failed(problem);
            case InputDocument.Failed failed -> new InputDocument.Failed(failed.id(), problem, failed.origin());
        };
        return new Done<>(document, failure, work.apply(failure));
    }

    private <R> void write(Checked<R> checked, RecordSink<R> sink, InputReadings.Reading documents) throws IOException {
        Done<R> done = checked.done();
        boolean wanted = !sink.ignores(done.read());
        if (wanted && done.document() instanceof InputDocument.Failed failure) {
            if (replacesInput) {
                throw new ProblemException(failure.problem().and("the input was left unchanged"));
            }
            state.failRecord(failure.problem());
            if (done.read() instanceof InputDocument.Text text) {
                sink.failed(text);
            }
        }
        count(done.document());
        if (wanted) {
            sink.write(done.document(), done.record());
        }
        if (state.hasCheckpoints()) {
            addToChecksum(done.read(), checked.checksum());
            state.checkpoint(inputChecksum);
        }
        if (state.progress().isDue()) {
            state.showProgress(workload.share(state.records(), state.before(), documents.share()));
        }
    }

    private void count(InputDocument document) {
        state.count(1);
        listedIds.add(document);
        if (document instanceof InputDocument.Text text) {
            observer.accept(text);
            if (text.origin().format() == Format.TEXT
                    && !text.article().paragraphs().isEmpty()) {
                layouts.merge(Layout.of(text.article()), 1L, Long::sum);
            }
        }
    }

    private String details() {
        StringJoiner found = new StringJoiner(", ", "plain text with ", "").setEmptyValue("");
        layouts.forEach((layout, count) ->
                found.add(layout.words() + (layouts.size() > 1 ? " " + NumberFormats.grouped(count) : "")));
        return found
                + state.progress()
                        .speed(state.records() - state.before())
                        .map(speed -> layouts.isEmpty() ? speed : "; " + speed)
                        .orElse("");
    }
}
