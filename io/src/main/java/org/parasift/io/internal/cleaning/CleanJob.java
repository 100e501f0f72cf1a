package org.parasift.io.internal.cleaning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.SiteTemplates;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.files.RecordLimit;
import org.parasift.io.internal.folder.FolderTarget;
import org.parasift.io.internal.job.DocumentRun;
import org.parasift.io.internal.job.InputReadings;
import org.parasift.io.internal.job.Job;
import org.parasift.io.internal.job.JobContext;
import org.parasift.io.internal.job.JobInput;
import org.parasift.io.internal.job.JobResult;
import org.parasift.io.internal.job.TemplateLearning;
import org.parasift.io.internal.output.Checkpoint;
import org.parasift.io.internal.output.OutputFiles;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.output.ReplacementPlan;
import org.parasift.io.internal.output.StagedFiles;
import org.parasift.io.internal.predictions.DetailedRecords;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.write.CleanedRecords;

/**
 * Cleans an input into its outputs, in an order that lets an interrupted run be resumed: the learned templates first, then the
 * records with their log and rejects, and last the files that replace an input.
 *
 * <p>The caller checks {@link #refusal}, calls {@link #run}, tells the user the {@link #completeLog} even if that has thrown, and
 * then calls {@link #acknowledge}.
 */
public final class CleanJob {
    private final JobContext context;
    private final JobInput input;
    private final CleanOutputs outputs;
    private final ProtectedFiles guard;
    private final ArticleRules rules;
    private final CleanSettings settings;
    private final RecoveryFiles recovery;
    private final @Nullable DuplicateMarks duplicates;
    private @Nullable JobResult result;
    private boolean isLogComplete;

    /** Plans a job, and changes no file. */
    public CleanJob(
            JobInput input, CleanOutputs outputs, ProtectedFiles guard, ArticleRules rules, CleanSettings settings)
            throws IOException {
        this.context = input.context();
        this.input = input;
        this.outputs = outputs;
        this.guard = guard;
        this.rules = rules;
        this.settings = settings;
        this.recovery = new RecoveryFiles(input, outputs, settings.resume());
        this.duplicates = settings.markDuplicates() ? new DuplicateMarks() : null;
    }

    /** Says why the job cannot run as it was requested, if so. */
    public Optional<Problem> refusal() throws IOException {
        if (recovery.wouldReplaceOnlyCopy()) {
            return Optional.of(Problem.overwriting(Setting.REMOVAL_LOG, ProtectedFiles.ONLY_COPY)
                    .withRemedy("choose another name")
                    .at(String.valueOf(outputs.log())));
        }
        Path folder = outputs.folder();
        return folder == null ? Optional.empty() : refusalOfPartlyReplaced(folder);
    }

    private Optional<Problem> refusalOfPartlyReplaced(Path folder) throws IOException {
        Optional<ReplacementPlan> plan = ReplacementPlan.interrupted(folder);
        boolean wasRestoring = plan.filter(ReplacementPlan::isRestore).isPresent();
        if ((settings.resume() && !wasRestoring) || !ReplacementPlan.isInterrupted(folder)) {
            return Optional.empty();
        }
        return Optional.of(Problem.of("an interrupted run has replaced only some of the files")
                .withRemedy(plan.map(ReplacementPlan::remedy)
                        .orElse(Phrase.of("add ").plus(Setting.RESUME)))
                .at(folder.toString()));
    }

    /** Ends a resumed job whose interrupted run has already replaced the input file, and returns whether this is one. */
    public boolean endIfReplaced() throws IOException {
        Path file = outputs.file();
        if (file == null || !settings.resume() || !recovery.hasReplacedFile(describeRun())) {
            return false;
        }
        TemplateCheckpoint.beside(file, "").delete();
        isLogComplete = true;
        return true;
    }

    /**
     * Cleans the input. Returns nothing if it only had to replace the remaining files of an interrupted run.
     *
     * @param cleaningRefusal why the model can only answer a client's requests to classify, if so
     */
    public Optional<JobResult> run(CleaningTally tally, Optional<String> cleaningRefusal) throws IOException {
        try (Rejects _ = outputs.rejects();
                InputReadings readings =
                        settings.learnTemplates() ? InputReadings.repeated(input) : InputReadings.streaming(input)) {
            Work work = new Work(readings, tally, cleaningRefusal);
            Path folder = outputs.folder();
            if (folder == null) {
                cleanToStream(work);
            } else {
                cleanToFolder(work, folder);
            }
        }
        return Optional.ofNullable(result);
    }

    private record Work(InputReadings readings, CleaningTally tally, Optional<String> cleaningRefusal) {}

    /** Returns the duplicates that were marked, if that was requested. */
    public Optional<DuplicateMarks> duplicates() {
        return Optional.ofNullable(duplicates);
    }

    /** Returns the log of a job in place once it can undo the job, even if that has failed since. */
    public Optional<InPlaceLog> completeLog() {
        return recovery.inPlace().filter(_ -> isLogComplete);
    }

    /** Deletes the checkpoint of a file that was cleaned in place, which stays until the user knows how to undo that. */
    public void acknowledge() throws IOException {
        Path file = outputs.file();
        if (file != null && completeLog().isPresent()) {
            Checkpoint.delete(file);
        }
    }

    /** Cleans into one file or to standard output. */
    private void cleanToStream(Work work) throws IOException {
        Optional<TemplateCheckpoint> checkpoint = Optional.ofNullable(outputs.file())
                .filter(file -> !AtomicFile.isDevice(file))
                .map(file -> TemplateCheckpoint.beside(file, describeRun()));
        runJob(job -> {
            recovery.open(job.files(), guard);
            RecordCleaner cleaner = recordCleaner(work, checkpoint);
            CleanedRecords records = new CleanedRecords(recordOptions(), settings.markDuplicates());
            StreamSink sink =
                    new StreamSink(job, cleaner, records, outputs.target().format(), recovery);
            scanColumns(work.readings(), records);
            result = sink.fill(records(job, work, outputs.file() == null).replacingInput(isInPlace()));
            recovery.finish(job.files());
        });
        isLogComplete = true;
        if (checkpoint.isPresent()) {
            checkpoint.get().delete();
        }
    }

    /** Cleans into one file per record. No input is replaced until the log and the rejects are complete. */
    private void cleanToFolder(Work work, Path path) throws IOException {
        OutputFormat format = outputs.target().format();
        String ofRecords = settings.describe(format.name(), rules.describeRecords(input), "");
        try (FolderTarget into = new FolderTarget(path, format.suffix(), input.names(), ofRecords, isInPlace())) {
            into.restrictTo(context.readers());
            TemplateCheckpoint checkpoint = TemplateCheckpoint.in(path, describeRun());
            if (outputs.isPartlyReplaced()) {
                finishReplacing(into);
            } else {
                refuseOtherCheckpoint(into, checkpoint);
                runJob(job -> fillFolder(job, work, into, checkpoint));
            }
            isLogComplete = true;
            into.apply();
            checkpoint.delete();
        }
    }

    private void finishReplacing(FolderTarget into) throws IOException {
        Optional<Problem> refusal = refusalOfPartlyReplaced(into.path()); // again, now that the folder is locked
        if (refusal.isPresent()) {
            throw new ProblemException(refusal.get());
        }
        into.finishReplacing(RecordLimit.removeFrom(describeRun()));
        context.complain(into.path() + ": replaced the remaining files of the interrupted run");
    }

    private void refuseOtherCheckpoint(FolderTarget into, TemplateCheckpoint checkpoint) throws IOException {
        if (settings.resume()) {
            boolean hasOtherTemplates = checkpoint.isOfOtherRun();
            if (hasOtherTemplates || OutputFiles.isOfOtherRun(recovery.paths(), describeRun())) {
                into.refuseOtherCheckpoint(hasOtherTemplates, input.readOptions());
            }
        }
    }

    private void fillFolder(Job job, Work work, FolderTarget into, TemplateCheckpoint checkpoint) throws IOException {
        into.recall(settings.resume(), settings.anyway(), job.files(), !recovery.isEmpty(), input.readOptions());
        recovery.open(job.files(), guard);
        RecordCleaner cleaner = recordCleaner(work, Optional.of(checkpoint));
        try (StagedFiles _ = into.begin(RecordLimit.removeFrom(describeRun()))) {
            scanColumns(work.readings(), null);
            DocumentRun run = records(job, work, outputs.logsToStandardOutput());
            result = new FolderSink(cleaner, recordOptions(), into, recovery, guard, run).fill();
            into.prepare();
        }
        recovery.finish(job.files());
    }

    private void runJob(Job.Body body) throws IOException {
        Job.runResumable(
                context,
                input.names(),
                Optional.ofNullable(outputs.file()),
                recovery.paths(),
                settings.resume(),
                this::describeRun,
                body);
    }

    private DocumentRun records(Job job, Work work, boolean resultsOnStandardOutput) {
        return job.records(work.readings(), resultsOnStandardOutput)
                .checking(rules.rescue())
                .checking(rules.coverage());
    }

    /** Builds the cleaner, with the templates that an interrupted run has learned, or else with new ones. */
    private RecordCleaner recordCleaner(Work work, Optional<TemplateCheckpoint> checkpoint) throws IOException {
        Optional<SiteTemplates> saved =
                settings.resume() && checkpoint.isPresent() ? checkpoint.get().read() : Optional.empty();
        SiteTemplates learned = saved.isPresent() ? saved.get() : learn(work, checkpoint);
        ArticleCleaner cleaner = settings.learnTemplates() ? rules.cleanerWith(learned) : rules.cleaner();
        return new RecordCleaner(
                cleaner.keepAtLeast(Objects.requireNonNullElse(settings.least(), 0.0)),
                input,
                new DetailedRecords(rules.classifier().model().policy().dropLabel()),
                work.tally(),
                settings.requestField(),
                new ClientBatches(rules.coverage()),
                work.cleaningRefusal(),
                recovery.hasLog(),
                duplicates);
    }

    private SiteTemplates learn(Work work, Optional<TemplateCheckpoint> checkpoint) throws IOException {
        if (checkpoint.isPresent()) {
            checkpoint.get().delete();
        }
        if (!settings.learnTemplates()) {
            return SiteTemplates.NONE;
        }
        SiteTemplates learned = new TemplateLearning(work.readings())
                .learnUnder(rules.classifier(), rules.coverage().templates(), work.tally()::learned);
        if (checkpoint.isPresent()) {
            checkpoint.get().write(learned);
        }
        return learned;
    }

    /** Announces the columns of the output and of the rejects. For a folder, {@code records} is null. */
    private void scanColumns(InputReadings readings, @Nullable CleanedRecords records) throws IOException {
        Rejects rejects = outputs.rejects();
        if ((records != null && records.isTable()) || (rejects != null && rejects.mayBeTable())) {
            readings.scanColumns(document -> {
                if (records != null) {
                    records.expect(document);
                }
                if (rejects != null && document instanceof InputDocument.Text text) {
                    rejects.expect(text);
                }
            });
        }
    }

    /** Describes everything that must match to resume a run. */
    private String describeRun() {
        Rejects rejects = outputs.rejects();
        return settings.describe(
                outputs.target().name(), rules.describeRun(input), rejects == null ? "" : " rejects " + rejects.name());
    }

    private boolean isInPlace() {
        return recovery.inPlace().isPresent();
    }

    private CleanedRecords.Options recordOptions() {
        return new CleanedRecords.Options(
                outputs.target(), recovery.hasLog(), settings.results(), settings.csvSafe(), settings.skipOffTopic());
    }
}
