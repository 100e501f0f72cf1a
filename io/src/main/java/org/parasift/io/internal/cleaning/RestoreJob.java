package org.parasift.io.internal.cleaning;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.internal.job.Job;
import org.parasift.io.internal.job.JobContext;
import org.parasift.io.internal.log.Restorer;
import org.parasift.io.internal.output.OutputFolder;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.output.ReplacementPlan;
import org.parasift.io.internal.output.ResultMarks;
import org.parasift.io.internal.output.StagedFiles;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.IoMessages;

/** Rebuilds the input of a {@link CleanJob} from its result and its log. */
public final class RestoreJob {
    private final JobContext context;
    private final String cleaned;
    private final Path removed;
    private final ProtectedFiles guard;
    private boolean isComplete = true;

    /**
     * Plans a job. Either of its inputs may be {@code -}, for standard input.
     *
     * @param cleaned the file or folder with the result
     * @param removed the log
     */
    public RestoreJob(JobContext context, String cleaned, Path removed, ProtectedFiles guard) {
        this.context = context;
        this.cleaned = cleaned;
        this.removed = removed;
        this.guard = guard;
    }

    /** Restores into a folder, or else into a file or to standard output. Returns whether every record was restored. */
    public boolean run(Optional<Path> folder, Optional<Path> file) throws IOException {
        try (BufferedReader log = open(removed.toString())) {
            Restorer restorer = new Restorer(log, removed.toString(), cleaned, this::lost);
            if (folder.isPresent()) {
                toFolder(restorer, folder.get());
            } else if (!cleaned.equals("-") && Files.isDirectory(Path.of(cleaned))) {
                Job.run(
                        context,
                        List.of(cleaned),
                        file,
                        job -> restorer.fromFolder(false, (_, text) -> job.out().write(text), RestoreJob::stop));
            } else {
                try (BufferedReader kept = open(cleaned)) {
                    Job.run(
                            context,
                            List.of(cleaned),
                            file,
                            job -> restorer.fromFile(
                                    kept, (_, text) -> job.out().write(text)));
                }
            }
            context.counts().add(restorer.records());
        }
        return isComplete;
    }

    /**
     * Restores every file before it writes any. In place, a file that does not match the log leaves the folder unchanged. Another
     * folder gets the files that match.
     */
    private void toFolder(Restorer restorer, Path path) throws IOException {
        boolean inPlace = ProtectedFiles.same(path, Path.of(cleaned));
        String command = "restore " + Path.of(cleaned).toRealPath() + " "
                + removed.toAbsolutePath().normalize();
        try (OutputFolder _ = OutputFolder.open(path, "")) { // for its lock
            Optional<ReplacementPlan> own = ReplacementPlan.interrupted(path)
                    .filter(plan -> inPlace && plan.command().equals(command));
            if (own.isPresent()) {
                own.get().apply();
                context.complain(path + ": replaced the remaining files of the interrupted run");
                return;
            }
            if (ReplacementPlan.isInterrupted(path)) {
                // Opening the staged files discards the plan.
                context.complain(path + ": cancelled an interrupted run, which had replaced only some of the files");
            }
            StagedFiles staged = StagedFiles.open(path, command, false);
            ResultMarks results = new ResultMarks(path);
            Restorer.Sink sink = (name, original) -> {
                Path file = path.resolve(name);
                if (!inPlace && !results.mayWrite(name, original)) {
                    throw new ProblemException(Problem.overwriting(Setting.OUTPUT_FOLDER, ResultMarks.FOREIGN)
                            .at(file.toString()));
                }
                boolean keepsPermissions = inPlace && Files.exists(file);
                stage(staged, file, name, original, keepsPermissions ? InputPermissions.EVERYONE : context.readers());
            };
            ReplacementPlan plan;
            try {
                restorer.fromFolder(inPlace, sink, inPlace ? RestoreJob::stop : this::leaveOut);
                plan = staged.prepare();
            } catch (IOException | RuntimeException e) {
                staged.discard();
                throw e;
            }
            plan.apply();
        }
    }

    private void stage(StagedFiles staged, Path file, String name, byte[] original, InputPermissions readers)
            throws IOException {
        Optional<String> conflict = guard.conflict(file);
        if (conflict.isPresent()) {
            throw new ProblemException(
                    Problem.overwriting(Setting.OUTPUT_FOLDER, conflict.get()).at(name));
        }
        if (!staged.add(name, original, readers)) {
            throw new IOException(file + ": the log has two different originals for this file");
        }
    }

    private static void stop(String mismatch) throws IOException {
        throw new ProblemException(Problem.of(mismatch)
                .withRemedy(Phrase.of(Setting.OUTPUT_FOLDER).plus(" with another folder restores the rest")));
    }

    private void leaveOut(String mismatch) {
        context.counts().fail("missing, unreadable or changed", 1);
        context.complain("not restored: " + mismatch);
        isComplete = false;
    }

    private void lost(String reason) {
        context.counts().fail("not read by clean", 1);
        context.complain("not restored, because clean could not read it: " + reason);
        isComplete = false;
    }

    private BufferedReader open(String name) throws IOException {
        try {
            InputStream in = name.equals("-") ? context.in() : Files.newInputStream(Path.of(name));
            return new BufferedReader(
                    new InputStreamReader(Decompression.open(in, "", Integer.MAX_VALUE), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new IOException(IoMessages.of(name, e), e);
        }
    }
}
