package org.parasift.io.internal.job;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.output.OutputFiles;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Wording;
import org.parasift.io.internal.stream.Notices;

/** Runs jobs without a terminal, and discards their messages and standard output. */
final class QuietContext implements JobContext, JobProgress {
    private final InputStream in;
    private final RecordOutput out = new RecordOutput(OutputStream.nullOutputStream(), "standard output");
    private final RecordCounts counts = new RecordCounts();

    QuietContext(String standardInput) {
        in = new ByteArrayInputStream(standardInput.getBytes(StandardCharsets.UTF_8));
    }

    JobInput input(String name) {
        return new JobInput(this, List.of(name), ReadSettings.DEFAULT, _ -> false, 1, false);
    }

    @Override
    public InputStream in() {
        return in;
    }

    @Override
    public RecordOutput out() {
        return out;
    }

    @Override
    public void complain(String message) {}

    @Override
    public Wording wording() {
        return Wording.NO_SETTINGS;
    }

    @Override
    public void tell(Notices notices, long replaced) {}

    @Override
    public RecordCounts counts() {
        return counts;
    }

    @Override
    public JobProgress progress(boolean resultsOnStandardOutput) {
        return this;
    }

    @Override
    public InputPermissions readers() {
        return InputPermissions.EVERYONE;
    }

    @Override
    public void writing(OutputFiles files) {}

    @Override
    public Optional<Problem> problemOfRecord(InputDocument document, RuntimeException failure) {
        return Optional.empty();
    }

    @Override
    public void restart() {}

    @Override
    public boolean isDue() {
        return false;
    }

    @Override
    public void show(double share, Supplier<String> what) {}

    @Override
    public String rate(long records) {
        return "";
    }

    @Override
    public Optional<String> speed(long records) {
        return Optional.empty();
    }

    @Override
    public void close() {}
}
