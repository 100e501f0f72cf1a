package org.parasift.io.internal.job;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.parasift.classify.Model;
import org.parasift.classify.internal.classifier.Session;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.predictions.PredictionRecords;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.read.LabelledLines;
import org.parasift.io.internal.read.LineBatches;
import org.parasift.io.internal.read.LineCursor;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.write.PredictedRows;

/**
 * Writes a label for each line of input. For speed, it processes batches of 256 kB without creating a record per text. A line
 * that is blank or cannot be classified gives {@value PredictionRecords#ERROR}. The output is the same for any number of threads.
 */
final class LineRun {
    private static final String BLANK_LINE = "a blank line (expected a text)";

    private final RunState state;
    private final JobInput input;
    private final UnaryOperator<String> labelLine;
    private boolean hasUnreadRest;
    private long replaced;

    /** The result of a batch, with the checksum of the input up to its end. */
    private static final class Labelled {
        final StringBuilder lines;
        final List<Problem> failures = new ArrayList<>();
        final long inputChecksum;
        long records;
        long replaced;

        /** The length of the lines before the first failure. */
        int beforeFailure;

        Labelled(int size, long inputChecksum) {
            this.inputChecksum = inputChecksum;
            lines = new StringBuilder(size / 16);
        }
    }

    /** Prepares a run whose thread-safe function returns the line to write for a text, with its line break. */
    LineRun(JobInput input, RunState state, UnaryOperator<String> labelLine) {
        this.input = input;
        this.state = state;
        this.labelLine = labelLine;
    }

    /** Returns the function that writes the labels of a model. */
    static UnaryOperator<String> labelLines(Model model) {
        List<String> lines = model.labels().stream()
                .map(label -> PredictedRows.line(List.of(label), ""))
                .toList();
        ThreadLocal<Session> sessions = ThreadLocal.withInitial(() -> new Session(model));
        return text -> {
            Session session = sessions.get();
            session.open(text);
            return lines.get(session.classify(0));
        };
    }

    JobResult run(RecordOutput out) throws IOException {
        state.count(state.before());
        Notices notices = new Notices();
        try (JobProgress progress = state.progress();
                LineBatches batches = input.openLines();
                OrderedTasks<Labelled> tasks = new OrderedTasks<>(input.threads(), done -> write(done, out))) {
            batches.onIdle(() -> tasks.flush(batches::isInputReady, state::flush));
            CRC32C read = new CRC32C();
            long left = state.before();
            for (LineBatches.Batch batch = batches.next(); batch != null; batch = batches.next()) {
                // Batch boundaries depend on how the input arrives, so a resumed run skips by line.
                LineBatches.Batch next = batch;
                long written = left;
                int kept = endOfLines(batch.bytes(), written);
                read.update(batch.bytes(), 0, kept);
                left = left == 0 ? 0 : Math.max(0, left - size(batch));
                if (left > 0) {
                    continue;
                }
                if (written > 0) {
                    state.requireSameInput(read.getValue());
                }
                read.update(batch.bytes(), kept, batch.bytes().length - kept);
                long checksum = read.getValue();
                // Short lines need far less time and memory than an article of the same total length.
                tasks.submit(batch.bytes().length / 4, () -> label(next, written, checksum));
                if (progress.isDue()) {
                    state.showProgress(batches.share());
                }
            }
            if (left > 0) {
                throw RunState.changedInput();
            }
            tasks.finish();
            notices.addAll(batches.notices());
        }
        out.flush();
        input.context().tell(notices, replaced);
        return state.finish(hasUnreadRest, "");
    }

    /** Returns the offset after a number of lines, or the length if there are fewer. */
    private static int endOfLines(byte[] bytes, long lines) {
        int end = 0;
        for (long left = lines; left > 0 && end < bytes.length; end++) {
            left -= bytes[end] == '\n' ? 1 : 0;
        }
        return end;
    }

    private static long size(LineBatches.Batch batch) {
        byte[] bytes = batch.bytes();
        return 1
                + IntStream.range(0, bytes.length - 1)
                        .filter(i -> bytes[i] == '\n')
                        .count();
    }

    private void write(Labelled done, RecordOutput out) throws IOException {
        state.count(done.records);
        if (input.strict() && !done.failures.isEmpty()) {
            out.write(done.lines.substring(0, done.beforeFailure)); // the first failure ends the run
        }
        for (Problem failure : done.failures) {
            state.failRecord(failure);
            hasUnreadRest |= failure.leavesRestUnread();
        }
        replaced += done.replaced;
        out.write(done.lines);
        state.checkpoint(done.inputChecksum);
    }

    private Labelled label(LineBatches.Batch batch, long skip, long inputChecksum) {
        Labelled done = new Labelled(batch.bytes().length, inputChecksum);
        LineCursor cursor = new LineCursor(batch, input.lenient());
        while (cursor.advance()) {
            if (cursor.line() - batch.line() >= skip) {
                label(cursor, done);
            }
        }
        done.replaced = cursor.replaced();
        batch.failure().filter(reason -> skip == 0).ifPresent(reason -> {
            done.records++;
            fail(done, reason);
        });
        return done;
    }

    private void label(LineCursor cursor, Labelled done) {
        done.records++;
        try {
            String text = LabelledLines.text(cursor.text());
            if (text.isEmpty()) {
                fail(done, Problem.of(BLANK_LINE).at(cursor.place()));
            } else {
                done.lines.append(labelLine.apply(text));
            }
        } catch (InvalidInputException e) {
            fail(done, InputFiles.problemOf(e));
        } catch (OutOfMemoryError e) {
            fail(
                    done,
                    Problem.of("out of memory").withRemedy(Phrase.LARGER_HEAP).at(cursor.place()));
        }
    }

    private static void fail(Labelled done, Problem problem) {
        if (done.failures.isEmpty()) {
            done.beforeFailure = done.lines.length();
        }
        done.failures.add(problem);
        done.lines.append(PredictionRecords.ERROR).append('\n');
    }
}
