package org.parasift.io.internal.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.io.internal.output.OutputFiles;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.output.RecordOutput;

/**
 * One run of a command that writes records. It opens the outputs, lets the command fill them, and gives them their final names
 * once they are complete. They are no more readable than the input.
 *
 * <pre>{@code
 * Job.runResumable(context, input.names(), file, List.of(), resume, settings, job ->
 *         job.records(input).run(this::format, (document, line) -> job.out().write(line)));
 * }</pre>
 */
public final class Job {
    private final JobContext context;
    private final @Nullable OutputFiles files;

    /** The same files if the first of them holds the result, which otherwise goes to standard output. */
    private final @Nullable OutputFiles result;

    /** The same files if they count the finished records. */
    private final @Nullable OutputFiles checkpointed;

    /** Fills the outputs of a job. */
    public interface Body {
        void fill(Job job) throws IOException;
    }

    private Job(JobContext context, @Nullable OutputFiles files, boolean hasResultFile, boolean isResumable) {
        this.context = context;
        this.files = files;
        this.result = hasResultFile ? files : null;
        this.checkpointed = isResumable ? files : null;
    }

    /**
     * Runs a job that starts again after an interruption.
     *
     * @param inputs the names of the inputs; an output that replaces one keeps its permissions
     * @param file receives the result; empty for standard output
     */
    public static void run(JobContext context, List<String> inputs, Optional<Path> file, Body body) throws IOException {
        OutputFiles files = open(context, inputs, file.stream().toList(), false, () -> "");
        new Job(context, files, file.isPresent(), false).complete(body);
    }

    /**
     * Runs a job that writes checkpoints, or continues from the last one.
     *
     * @param others further files that grow with each record
     * @param settings describes the run, which must be the same to resume it
     */
    public static void runResumable(
            JobContext context,
            List<String> inputs,
            Optional<Path> file,
            List<Path> others,
            boolean resume,
            Supplier<String> settings,
            Body body)
            throws IOException {
        List<Path> paths = Stream.concat(file.stream(), others.stream()).toList();
        new Job(context, open(context, inputs, paths, resume, settings), file.isPresent(), true).complete(body);
    }

    private static @Nullable OutputFiles open(
            JobContext context, List<String> inputs, List<Path> paths, boolean resume, Supplier<String> settings)
            throws IOException {
        if (paths.isEmpty()) {
            return null;
        }
        for (Path path : paths) {
            if (!Files.exists(path) || inputs.stream().noneMatch(input -> ProtectedFiles.same(path, Path.of(input)))) {
                context.readers().restrict(path);
            }
        }
        return OutputFiles.open(paths, resume, settings.get());
    }

    private void complete(Body body) throws IOException {
        if (files == null) {
            body.fill(this);
            return;
        }
        try (files) {
            context.writing(files);
            body.fill(this);
            if (result != null) {
                result.keepExistingIfUndecodable();
            }
            files.complete();
        }
    }

    /** Returns the output for the result. */
    public RecordOutput out() {
        return result == null ? context.out() : result.out(0);
    }

    /** Returns all files of the job, or null if it has none. */
    public @Nullable OutputFiles files() {
        return files;
    }

    /** Returns whether the result has no record yet, and so needs its header. */
    public boolean isAtStart() {
        return result == null || result.records() == 0;
    }

    /** Returns whether the result has content from an interrupted run. */
    public boolean isContinued() {
        return result != null && result.isContinued(0);
    }

    /** Returns whether that content ends in mid-line. */
    public boolean isLineOpen() {
        return result != null && result.lineOpen(0);
    }

    /** Throws unless that content begins with this header line. */
    public void requireHeader(String header) throws IOException {
        if (result != null) {
            result.requireHeader(0, header);
        }
    }

    /** Abandons a job without any result, and throws, if it would replace a file that has content. */
    public void keepExisting() throws IOException {
        if (files != null) {
            files.keepExisting();
        }
    }

    /** Prepares to process each record of an input. */
    public DocumentRun records(JobInput input) {
        return records(InputReadings.streaming(input), result == null);
    }

    /** Does the same for an input that others read too. No progress is shown on a terminal that shows results. */
    public DocumentRun records(InputReadings readings, boolean resultsOnStandardOutput) {
        return new DocumentRun(readings, new RunState(readings.input(), checkpointed, resultsOnStandardOutput));
    }

    /** Writes a line for each line of an input. The thread-safe function returns it with its line break. */
    public JobResult labelLines(JobInput input, UnaryOperator<String> labelLine) throws IOException {
        return new LineRun(input, new RunState(input, checkpointed, result == null), labelLine).run(out());
    }

    /** Writes the label that a model predicts for each line of an input. */
    public JobResult labelLines(JobInput input, Model model) throws IOException {
        return labelLines(input, LineRun.labelLines(model));
    }
}
