package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.SiteTemplates;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.InputOptions;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.internal.folder.FolderTarget;
import org.parasift.cli.internal.folder.ReplacementPlan;
import org.parasift.cli.internal.folder.StagedFiles;
import org.parasift.cli.internal.recovery.InPlaceLog;
import org.parasift.cli.internal.recovery.LogOutput;
import org.parasift.cli.internal.recovery.RecoveryFiles;
import org.parasift.cli.internal.recovery.Rejects;
import org.parasift.cli.internal.run.ColumnScan;
import org.parasift.cli.internal.run.DocumentRun;
import org.parasift.cli.internal.run.InputReadings;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.OutputFiles;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.files.RecordLimit;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.template.TemplateOverrides;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.OutputTarget;

/**
 * Fills the outputs of one run of {@code clean}, in an order that lets an interrupted run be resumed: the learned templates first,
 * then the records with their log and rejects, and last the files that replace an input.
 */
final class CleanRun {
    private final ArticleCommand command;
    private final InputOptions input;
    private final CleanOptions options;
    private final Console console;
    private final OutputTarget target;
    private final RecoveryFiles recovery;
    private final @Nullable Rejects rejects;
    private final Supplier<RecordCleaner> cleaners;
    private @Nullable Result result;
    private boolean isLogComplete;

    /** The records that were cleaned, and the command's exit code. */
    record Result(DocumentRun records, int exitCode) {}

    /**
     * Prepares a run.
     *
     * @param rejects null without {@code --rejects}
     * @param cleaners is called once the command has the learned templates
     */
    CleanRun(
            ArticleCommand command,
            CleanOptions options,
            Console console,
            OutputTarget target,
            RecoveryFiles recovery,
            @Nullable Rejects rejects,
            Supplier<RecordCleaner> cleaners) {
        this.command = command;
        this.input = command.input;
        this.options = options;
        this.console = console;
        this.target = target;
        this.recovery = recovery;
        this.rejects = rejects;
        this.cleaners = cleaners;
    }

    /** Cleans the input. Returns nothing if it only had to replace the remaining files of an interrupted run. */
    @SuppressWarnings("try") // the rejects are only closed here
    Optional<Result> clean() throws IOException {
        try (Rejects rejected = rejects;
                InputReadings readings = options.learnTemplates
                        ? InputReadings.repeated(console, input)
                        : InputReadings.streaming(console, input)) {
            if (options.folder == null) {
                cleanToStream(readings);
            } else {
                cleanToFolder(readings, options.folder);
            }
        }
        return Optional.ofNullable(result);
    }

    /** Returns whether the log can undo the run, even if it has failed since. */
    boolean isLogComplete() {
        return isLogComplete;
    }

    /** Cleans into one file or to standard output. */
    private void cleanToStream(InputReadings readings) throws IOException {
        Optional<TemplateCheckpoint> checkpoint = command.output
                .file()
                .filter(file -> !AtomicFile.isDevice(file))
                .map(file -> TemplateCheckpoint.beside(file, describeRun()));
        withRecoveryFiles(files -> {
            recovery.open(files);
            prepareTemplates(readings, checkpoint);
            fillStream(readings, files, recovery.log(files));
            recovery.finish(files);
        });
        isLogComplete = true;
        if (checkpoint.isPresent()) {
            checkpoint.get().delete();
        }
    }

    private void fillStream(InputReadings readings, @Nullable OutputFiles files, @Nullable LogOutput spans)
            throws IOException {
        OutputFiles own = command.output.toFile() ? files : null;
        CleanedRecords records = new CleanedRecords(recordOptions(), options.markDuplicates);
        StreamSink sink = new StreamSink(cleaners.get(), records, options.to, own, console.out(), spans);
        scanColumns(readings, records);
        DocumentRun run = command.newRun(files, own == null).from(readings).replacingInput(isInPlace());
        result = new Result(run, sink.fill(run));
    }

    /** Cleans into one file per record. No input is replaced until the log and the rejects are complete. */
    private void cleanToFolder(InputReadings readings, Path path) throws IOException {
        try (FolderTarget into = new FolderTarget(
                path,
                options.to.suffix(),
                input.names(),
                options.describe(options.to.name(), command.recordSettings(), ""),
                isInPlace())) {
            into.restrictTo(console.readers());
            TemplateCheckpoint checkpoint = TemplateCheckpoint.in(path, describeRun());
            if (FolderTarget.isPartlyReplaced(path)) {
                finishReplacing(into);
            } else {
                boolean hasOtherTemplates = command.resume && checkpoint.isOfOtherRun();
                if (hasOtherTemplates
                        || (command.resume && OutputFiles.isOfOtherRun(recovery.paths(), describeRun()))) {
                    into.refuseOtherCheckpoint(hasOtherTemplates, input.readOptions());
                }
                String description = RecordLimit.removeFrom(describeRun());
                withRecoveryFiles(files -> {
                    into.recall(command.resume, options.anyway, files, !recovery.isEmpty(), input.readOptions());
                    recovery.open(files);
                    prepareTemplates(readings, Optional.of(checkpoint));
                    fillFolder(readings, files, recovery.log(files), into, description);
                    recovery.finish(files);
                });
            }
            isLogComplete = true;
            into.apply();
            checkpoint.delete();
        }
    }

    private void finishReplacing(FolderTarget into) throws IOException {
        Path path = into.path();
        Optional<ReplacementPlan> interrupted = ReplacementPlan.interrupted(path);
        command.check(
                command.resume && interrupted.filter(ReplacementPlan::isRestore).isEmpty(),
                path + ": an interrupted run has replaced only some of the files ("
                        + interrupted.map(ReplacementPlan::hint).orElse("add --resume") + ")");
        into.finishReplacing(RecordLimit.removeFrom(describeRun()));
        console.complain(path + ": replaced the remaining files of the interrupted run");
    }

    @SuppressWarnings("try") // the staged files are only closed here
    private void fillFolder(
            InputReadings readings,
            @Nullable OutputFiles files,
            @Nullable LogOutput spans,
            FolderTarget into,
            String description)
            throws IOException {
        try (StagedFiles staged = into.begin(description)) {
            scanColumns(readings, null);
            DocumentRun run =
                    command.newRun(files, OptionValues.isDash(options.removed)).from(readings);
            int exitCode = new FolderSink(cleaners.get(), recordOptions(), into, spans, run).fill(console);
            into.prepare();
            result = new Result(run, exitCode);
        }
    }

    private void withRecoveryFiles(SingleOutputOption.FilesBody body) throws IOException {
        command.withOutputFiles(recovery.paths(), this::describeRun, files -> {
            recovery.failOnClosedPipe(files, options.report);
            body.write(files);
        });
    }

    /** Adds the learned templates to the cleaner: those of an interrupted run, or else new ones. */
    private void prepareTemplates(InputReadings readings, Optional<TemplateCheckpoint> checkpoint) throws IOException {
        Optional<SiteTemplates> saved =
                command.resume && checkpoint.isPresent() ? checkpoint.get().read() : Optional.empty();
        SiteTemplates learned = saved.isPresent() ? saved.get() : learn(readings, checkpoint);
        if (options.learnTemplates) {
            command.addTemplates(TemplateOverrides.learnedUnder(command.model.templates(), learned));
        }
    }

    private SiteTemplates learn(InputReadings readings, Optional<TemplateCheckpoint> checkpoint) throws IOException {
        if (checkpoint.isPresent()) {
            checkpoint.get().delete();
        }
        SiteTemplates learned = options.learnTemplates
                ? new TemplateLearning(console, readings, input.threads())
                        .learnUnder(command.classifier, command.model.templates())
                : SiteTemplates.NONE;
        if (checkpoint.isPresent() && options.learnTemplates) {
            checkpoint.get().write(learned);
        }
        return learned;
    }

    /** Announces the columns of the output and of the rejects. For a folder, {@code records} is null. */
    private void scanColumns(InputReadings readings, @Nullable CleanedRecords records) throws IOException {
        if ((records != null && records.isTable()) || (rejects != null && rejects.mayBeTable())) {
            ColumnScan.run(readings, input, document -> {
                if (records != null) {
                    records.expect(document);
                }
                if (rejects != null && document instanceof InputDocument.Text text) {
                    rejects.expect(text);
                }
            });
        }
    }

    /** Describes everything that must match to resume a run. Call it before any learned templates are added. */
    String describeRun() {
        return options.describe(
                target.name(), command.settings(), rejects == null ? "" : " rejects " + options.rejectsName);
    }

    /** Returns the log of a run in place, or else null. */
    @Nullable
    InPlaceLog inPlaceLog() {
        return recovery.inPlace();
    }

    private boolean isInPlace() {
        return recovery.inPlace() != null;
    }

    private CleanedRecords.Options recordOptions() {
        return new CleanedRecords.Options(
                target, recovery.hasLog(), options.results, options.csvSafe, options.skipOffTopic);
    }
}
