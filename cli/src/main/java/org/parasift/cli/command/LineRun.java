package org.parasift.cli.command;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Session;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.OutputFiles;
import org.parasift.cli.output.ProgressBar;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.read.LineBatches;
import org.parasift.io.internal.read.LineCursor;
import org.parasift.io.internal.write.PredictionRecords;
import org.parasift.train.io.Notices;
import org.parasift.train.io.TextDecoder;

/**
 * Classifies texts that stand one on a line, and writes a label for each. For speed, batches of a quarter of a megabyte are
 * worked on without an object for each text. What cannot be classified gives the line {@value #ERROR}. The output is the same
 * on any number of threads.
 */
final class LineRun {
    /** In place of a label. */
    private static final String ERROR = PredictionRecords.ERROR;

    private final Console console;
    private final InputOptions input;
    private final List<byte[]> labels;
    private final ThreadLocal<Session> sessions;

    /** What came of a batch. */
    private static final class Labelled {
        final ByteArrayOutputStream lines;
        final List<String> failures = new ArrayList<>();
        final Notices notices = new Notices();
        long records;
        long replaced;

        Labelled(int size) {
            lines = new ByteArrayOutputStream(size / 16);
        }
    }

    LineRun(Console console, InputOptions input, ParagraphClassifier classifier) {
        this.console = console;
        this.input = input;
        this.labels = classifier.model().labels().stream()
                .map(label -> (label.replaceAll("\\R", " ") + "\n").getBytes(StandardCharsets.UTF_8))
                .toList();
        this.sessions = ThreadLocal.withInitial(classifier::session);
    }

    /** Labels all lines and returns the exit code. */
    int run(RecordOutput out, @Nullable OutputFiles files) throws IOException {
        long skip = files == null ? 0 : files.records();
        long records = 0;
        long failed = files == null ? 0 : files.failed();
        console.counts().failedBefore(failed);
        long replaced = 0;
        Notices notices = new Notices();
        ExecutorService workers = Executors.newFixedThreadPool(input.threads());
        try (ProgressBar progress = new ProgressBar(console, files == null);
                LineBatches batches = input.openLines(console)) {
            ArrayDeque<Future<Labelled>> underWay = new ArrayDeque<>();
            LineBatches.@Nullable Batch batch = batches.next();
            while (batch != null || !underWay.isEmpty()) {
                if (batch != null && underWay.size() < 2 * input.threads()) {
                    LineBatches.Batch next = batch;
                    underWay.add(workers.submit(() -> label(next)));
                    batch = batches.next();
                    continue;
                }
                Labelled done = DocumentRun.finished(underWay.remove());
                records += done.records;
                console.counts().add(done.records);
                if (records <= skip) {
                    continue; // an interrupted run has written it
                }
                if (input.strict() && !done.failures.isEmpty()) {
                    throw new IOException(done.failures.get(0));
                }
                done.failures.forEach(console.counts()::fail);
                done.failures.forEach(console::complain);
                failed += done.failures.size();
                replaced += done.replaced;
                notices.addAll(done.notices);
                out.write(done.lines.toByteArray());
                if (files != null) {
                    files.done(records, failed);
                }
                if (progress.isDue()) {
                    String shown = console.counts() + ", " + progress.rate(records - skip);
                    progress.show(batches.share(), () -> shown);
                }
            }
        } finally {
            workers.shutdownNow();
        }
        out.flush();
        console.tell(notices, replaced);
        if (records > 1 || console.isTalkOnTerminal()) {
            console.counts().tell("");
        }
        return failed > 0 && !input.lenient() ? ExitCode.BAD_INPUT : ExitCode.DONE;
    }

    private Labelled label(LineBatches.Batch batch) {
        Labelled done = new Labelled(batch.bytes().length);
        Session session = sessions.get();
        TextDecoder decoder = new TextDecoder(input.encoding().isEmpty(), input.lenient());
        LineCursor cursor = new LineCursor(batch, decoder, done.notices);
        while (cursor.advance()) {
            done.records++;
            try {
                session.open(cursor.text());
                done.lines.writeBytes(labels.get(session.classify(0)));
            } catch (InvalidInputException e) {
                fail(done, String.valueOf(e.getMessage()));
            }
        }
        done.replaced = decoder.replaced();
        batch.failure().ifPresent(reason -> {
            done.records++;
            fail(done, reason);
        });
        return done;
    }

    private static void fail(Labelled done, String reason) {
        done.failures.add(reason);
        done.lines.writeBytes((ERROR + "\n").getBytes(StandardCharsets.US_ASCII));
    }
}
