package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.file.Destination;
import org.parasift.cli.command.NoModelException;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.IdCheck;
import org.parasift.cli.command.options.OverwriteGuard;
import org.parasift.cli.command.options.ReportOption;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.internal.DropLabels;
import org.parasift.cli.internal.MarkdownOption;
import org.parasift.cli.internal.client.ClientBatches;
import org.parasift.cli.internal.folder.EarlierResults;
import org.parasift.cli.internal.folder.FolderTarget;
import org.parasift.cli.internal.folder.InPlaceCleaning;
import org.parasift.cli.internal.folder.ReplacementPlan;
import org.parasift.cli.internal.folder.StagedFiles;
import org.parasift.cli.internal.recovery.InPlaceLog;
import org.parasift.cli.internal.recovery.LogOutput;
import org.parasift.cli.internal.recovery.RecoveryFiles;
import org.parasift.cli.internal.recovery.Rejects;
import org.parasift.cli.internal.run.ColumnScan;
import org.parasift.cli.internal.run.DocumentRun;
import org.parasift.cli.internal.run.InputReadings;
import org.parasift.cli.output.Checkpoint;
import org.parasift.cli.output.OutputFiles;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.files.RecordLimit;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.template.TemplateOverrides;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.OutputTarget;
import org.parasift.io.internal.write.OutputTarget.Scope;
import org.parasift.train.internal.report.CleaningReport;
import org.parasift.train.internal.report.CleaningSummary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Writes articles without the paragraphs that the model drops. This class checks the options and opens the outputs. A
 * {@link RecordCleaner} cleans each record, and a {@link StreamSink} or {@link FolderSink} writes it.
 */
@Command(name = "clean", header = "Removes boilerplate from articles.", footer = """
                Writes each article without the paragraphs that the model drops, and without boilerplate inside the \
                remaining lines. Paragraphs marked for review are kept.

                With --removed, 'restore' rebuilds text files, and tables or JSON written as csv, tsv, json or jsonl, byte \
                for byte. Compressed input is restored decompressed, and pages and crawls as their extracted text. \
                Cleaning in place always writes a log, and prints the command that undoes it.

                Examples:
                  parasift clean article.txt
                  parasift clean articles.csv -o clean.csv --any-topic --learn-templates
                  parasift clean articles.csv -o clean.csv --report removed.html
                  parasift clean articles.csv -o clean.csv --topic-threshold 0.7
                  parasift clean articles/ --out-dir clean/
                  parasift clean articles.csv -o clean.csv.gz --results --skip-off-topic --rejects rejects.csv
                  parasift clean downloads/ -o corpus.csv --results --mark-duplicates
                  parasift clean pages/ --markdown --out-dir clean/
                  parasift clean articles.jsonl -o clean.jsonl --resume
                  parasift clean article.txt --removed removed.jsonl > clean.txt
                  parasift restore clean.txt --removed removed.jsonl > article.txt""")
public final class CleanCommand extends ArticleCommand {
    private static final Set<String> FILE_OPTIONS = Set.of("--output", "--removed", "--rejects", "--report");

    @Option(
            names = "--to",
            paramLabel = "OUT-FORMAT", // not FORMAT: completion looks up values by this name
            preprocessor = MarkdownOption.NotAFormat.class,
            description = "text, csv, tsv, jsonl or json (default: from the suffix of -o; otherwise like the input).")
    private OutputFormat to = OutputFormat.TEXT;

    @Mixin
    private final MarkdownOption markdown = new MarkdownOption();

    @Option(
            names = "--out-dir",
            paramLabel = "FOLDER",
            description =
                    "Write each record to its own file in FOLDER, named after its id and keeping the input's subfolders."
                            + " Rows and JSON Lines become JSON, and other JSON files stay whole."
                            + " If FOLDER is the input, its files are cleaned in place. With --resume, files whose input is unchanged are skipped.")
    private @Nullable Path folder;

    @Option(
            names = "--anyway",
            description =
                    "With --out-dir and --resume, also keep files that were written with another model or other options.")
    private boolean anyway;

    @Option(
            names = "--removed",
            paramLabel = "FILE",
            description =
                    "Log the removed text as JSONL, with offsets, label, probability and reason, for 'restore' (default in place: NAME.parasift.removed, beside the input).")
    private @Nullable Path removed;

    @Option(
            names = "--keep-at-least",
            converter = OptionValues.Share.class,
            paramLabel = "FRACTION",
            description =
                    "Leave an article unchanged if less than this fraction of its text would remain, such as 0.3.")
    private @Nullable Double least;

    @Option(
            names = "--results",
            description =
                    "Add each article's outcome, topic, topic probability, number of removed paragraphs and segments, and"
                            + " language as columns of CSV and TSV output. JSON output always has them.")
    private boolean results;

    @Option(
            names = "--mark-duplicates",
            description =
                    "Mark each article whose cleaned text nearly equals an earlier one's with that article's id, in"
                            + " the column parasift_duplicate_of or as duplicate_of in JSON. No article is removed. Cannot be"
                            + " combined with --out-dir or --resume.")
    private boolean markDuplicates;

    @Option(
            names = "--skip-off-topic",
            description = "Leave off-topic articles out instead of writing them without text.")
    private boolean skipOffTopic;

    @Option(
            names = "--rejects",
            paramLabel = "FILE",
            description =
                    "Write the dropped off-topic articles unchanged to FILE, in the input's format unless the suffix"
                            + " selects another. A folder such as rejects/ gets one file per article.")
    private @Nullable String rejectsName;

    @Option(
            names = "--csv-safe",
            description = "Also escape formulas in the cells that are copied from a CSV or TSV file.")
    private boolean csvSafe;

    @Option(
            names = "--learn-templates",
            description = "First find the boilerplate that recurs on each site of the input, as 'parasift templates'"
                    + " does, and remove it too. The rows of a --templates file take precedence.")
    private boolean learnTemplates;

    @Mixin
    private final ReportOption report = new ReportOption();

    /** Lets the Python package use one process for all its calls: this field holds a record's {@code ClientRequest}. */
    @Option(names = "--request-field", hidden = true)
    private @Nullable String requestField;

    /** Explains why the model can only classify, or is empty. */
    private String cannotClean = "";

    private final CleaningSummary summary = new CleaningSummary();
    private @Nullable CleaningReport page;
    private @Nullable Rejects rejects;
    private @Nullable DuplicateMarks duplicates;

    /** The file that {@code -o} names, if it is also the input. */
    private @Nullable Path replacedFile;

    @SuppressWarnings("NullAway.Init") // set by run
    private RecoveryFiles recovery;

    @SuppressWarnings("NullAway.Init") // set by checkFiles
    private OutputTarget target;

    private boolean isLogComplete;

    /** Describes the layout and speed of the finished run; null if it needs no summary. */
    private @Nullable String runDetails;

    @Override
    protected OverwriteGuard checkFiles() throws IOException {
        input.readForMarkdown(markdown.isSet());
        if (folder == null) {
            folder = output.takeFolder().orElse(null);
        }
        Optional<OutputFormat> named = output.namedFormat(to, List.of(OutputFormat.values()));
        if (named.isPresent()) {
            to = named.get();
        } else if (folder == null) {
            to = DefaultFormat.ofClean(spec, console, input.ownFormats(console));
        }
        target = new OutputTarget(to, output.choice(named), folder == null ? input.scope() : Scope.ONE_RECORD);
        input.readFor(target);
        check(!results || to != OutputFormat.TEXT, "--results requires a table (use -o FILE.csv or --to csv)");
        check(!"-".equals(rejectsName), "--rejects requires a file or folder");
        rejects = rejectsName == null ? null : new Rejects(spec, rejectsName);
        input.emptyRows = true;
        List<OverwriteGuard.Output> outputs = OverwriteGuard.outputs(spec, FILE_OPTIONS);
        if (folder != null && FolderTarget.isPartlyReplaced(folder)) {
            // They are complete, and would count as inputs if they are in the folder.
            outputs.removeIf(
                    file -> file.option().equals("--removed") || file.option().equals("--rejects"));
        }
        if (!writesFiles() || OptionValues.isDash(removed) || report.instead()) {
            outputs.add(new OverwriteGuard.Output("redirection", Path.of("/dev/stdout")));
        }
        replacedFile = replacedFile();
        Set<String> options = Set.of("--output", "--removed", "--rejects", "--report", "--out-dir");
        boolean fillsFolder = (folder != null && Files.isDirectory(folder))
                || (rejects != null && rejects.file().isEmpty());
        return new OverwriteGuard(spec, options, outputs, replacedFile != null, fillsFolder);
    }

    private @Nullable Path replacedFile() throws IOException {
        String first = input.names().get(0);
        Path file = output.file().orElse(null);
        if (file == null || input.names().size() > 1 || !InPlaceCleaning.isInput(file, first)) {
            return null;
        }
        Optional<String> obstacle = InPlaceCleaning.obstacle(first, input.readOptions(), target);
        check(obstacle.isEmpty(), first + ": -o would overwrite the input, and " + obstacle.orElse(""));
        return file;
    }

    @Override
    protected void run() throws IOException {
        checkOptions();
        load();
        cleaner = cleaner.keepAtLeast(least == null ? 0 : least);
        Model read = classifier.model();
        checkModel(read);
        page = report.isWanted() ? new CleaningReport(read) : null;
        duplicates = markDuplicates ? new DuplicateMarks() : null;
        recovery = recoveryFiles();
        RunSummary runSummary = new RunSummary(console, summary, outcomes);
        try {
            if (resume && recovery.hasReplacedFile(describeRun())) {
                console.complain(replacedFile + ": the interrupted run had already replaced it"
                        + (page == null ? "" : ", so no report was written"));
                TemplateCheckpoint.beside(Objects.requireNonNull(replacedFile), "")
                        .delete();
                isLogComplete = true;
            } else {
                clean(read, runSummary);
            }
        } finally {
            InPlaceLog log = recovery.inPlace();
            if (log != null && isLogComplete && !writesToStandardError()) {
                runSummary.tellUndo(log);
            }
            if (replacedFile != null && isLogComplete) {
                Checkpoint.delete(replacedFile);
            }
        }
    }

    /** The ids in a report, a log or a folder must be those that a later run takes in {@code --drop-ids}. */
    @Override
    IdCheck idCheck() throws IOException {
        if (rescue.hasIds()) {
            return super.idCheck();
        }
        boolean showsIds = report.isWanted() || removed != null || replacedFile != null || folder != null;
        return new IdCheck(
                showsIds, _ -> false, folder == null ? _ -> false : EarlierResults.among(input.names(), folder));
    }

    @SuppressWarnings("try") // the rejects are only closed here
    private void clean(Model read, RunSummary runSummary) throws IOException {
        markOutputFolders();
        try (Rejects rejected = rejects;
                InputReadings readings = learnTemplates
                        ? InputReadings.repeated(console, input)
                        : InputReadings.streaming(console, input)) {
            if (folder == null) {
                cleanToStream(readings);
            } else {
                cleanToFolder(readings, folder);
            }
        }
        console.out().flush();
        if (requestField == null) { // a client asks for the warnings on each of its batches
            coverage.warn(console);
        }
        if (usesTemplates()) {
            outcomes.tellTemplates(console);
        }
        outcomes.tell(console, read, skipOffTopic);
        if (duplicates != null) {
            duplicates.warn(console);
        }
        if (page != null) {
            boolean piped = !writesFiles() || input.names().contains("-");
            report.write(console, page, read, Rerun.of(spec, isInPlace(), piped));
        }
        if (runDetails != null) {
            runSummary.tell(runDetails, page != null, duplicates);
        }
    }

    private void checkOptions() {
        check(!(folder != null && output.toFile()), "--out-dir and -o cannot be combined");
        check(!resume || writesFiles(), "--resume requires -o FILE or --out-dir");
        check(!anyway || (resume && folder != null), "--anyway requires --out-dir and --resume");
        check(!anyway || (removed == null && rejects == null), "--anyway cannot continue --removed or --rejects");
        check(!OptionValues.isDash(removed) || writesFiles(), "--removed - requires -o FILE or --out-dir");
        check(!OptionValues.isDash(removed) || !resume, "--resume cannot continue --removed -");
        check(
                !report.instead() || (writesFiles() && !OptionValues.isDash(removed)),
                "--report - requires all other output to go to files");
        check(!learnTemplates || requestField == null, "--learn-templates cannot answer requests one by one");
        if (markDuplicates) {
            check(
                    folder == null,
                    "--mark-duplicates requires one output, not a folder (use -o FILE.csv or -o FILE.jsonl)");
            check(
                    to != OutputFormat.TEXT,
                    "--mark-duplicates requires a table or JSON (use -o FILE.csv or --to jsonl)");
            check(!resume, "--resume cannot continue --mark-duplicates, which compares all articles (omit --resume)");
        }
    }

    private void checkModel(Model read) {
        cannotClean = model.cleaningRefusal().orElse("");
        if (!read.labels().contains(read.policy().dropLabel()) && drop.isEmpty()) {
            cannotClean =
                    model.shown() + ": the model has no label " + read.policy().dropLabel()
                            + ", so it can remove nothing (its labels: " + String.join(", ", read.labels())
                            + "); " + DropLabels.ADVICE
                            + ", or use predict or classify to write the labels, or --drop to remove phrases";
        }
        if (!cannotClean.isEmpty() && requestField == null) {
            throw new NoModelException(cannotClean);
        }
        if (learnTemplates) {
            model.requireTemplateSupport(read);
        }
    }

    /** Describes everything that must match to resume a run. Call it before any learned templates are added. */
    private String describeRun() {
        return describe(target.name(), settings(), rejects == null ? "" : " rejects " + rejectsName);
    }

    private String describe(String format, String settings, String otherOutputs) {
        return "clean " + format + " " + settings + (least == null ? "" : " keep " + least)
                + (results ? " results" : "") + (csvSafe ? " safe" : "") + (skipOffTopic ? " skip" : "")
                + otherOutputs + (learnTemplates ? " learn-templates" : "") + (markDuplicates ? " duplicates" : "");
    }

    private boolean writesFiles() {
        return folder != null || output.toFile();
    }

    private boolean usesTemplates() {
        return learnTemplates || !classifier.model().templates().isEmpty();
    }

    /** Cleans into one file or to standard output. */
    private void cleanToStream(InputReadings readings) throws IOException {
        Optional<TemplateCheckpoint> checkpoint = output.file()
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
        OutputFiles own = output.toFile() ? files : null;
        CleanedRecords records = new CleanedRecords(recordOptions(), markDuplicates);
        StreamSink sink = new StreamSink(recordCleaner(), records, to, own, console.out(), spans);
        scanColumns(readings, records);
        DocumentRun run = newRun(files, own == null).from(readings).replacingInput(isInPlace());
        exitCode = sink.fill(run);
        finished(run);
    }

    /** Cleans into one file per record. No input is replaced until the log and the rejects are complete. */
    private void cleanToFolder(InputReadings readings, Path path) throws IOException {
        try (FolderTarget into = new FolderTarget(
                path, to.suffix(), input.names(), describe(to.name(), recordSettings(), ""), isInPlace())) {
            into.restrictTo(console.readers());
            TemplateCheckpoint checkpoint = TemplateCheckpoint.in(path, describeRun());
            if (FolderTarget.isPartlyReplaced(path)) {
                finishReplacing(into);
            } else {
                boolean hasOtherTemplates = resume && checkpoint.isOfOtherRun();
                if (hasOtherTemplates || (resume && OutputFiles.isOfOtherRun(recovery.paths(), describeRun()))) {
                    into.refuseOtherCheckpoint(hasOtherTemplates, input.readOptions());
                }
                String command = RecordLimit.removeFrom(describeRun());
                withRecoveryFiles(files -> {
                    into.recall(resume, anyway, files, !recovery.isEmpty(), input.readOptions());
                    recovery.open(files);
                    prepareTemplates(readings, Optional.of(checkpoint));
                    fillFolder(readings, files, recovery.log(files), into, command);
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
        check(
                resume && interrupted.filter(ReplacementPlan::isRestore).isEmpty(),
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
            String command)
            throws IOException {
        try (StagedFiles staged = into.begin(command)) {
            scanColumns(readings, null);
            DocumentRun run = newRun(files, OptionValues.isDash(removed)).from(readings);
            exitCode = new FolderSink(recordCleaner(), recordOptions(), into, spans, run).fill(console);
            into.prepare();
            finished(run);
        }
    }

    /** Decides whether the run works in place, and which logs it writes. */
    private RecoveryFiles recoveryFiles() throws IOException {
        InPlaceLog inPlace = null;
        if (replacedFile != null) {
            inPlace = newLog(replacedFile);
        } else if (folder != null && FolderTarget.isPartlyReplaced(folder)) {
            inPlace = InPlaceLog.latest(folder, removed);
        } else if (folder != null
                && InPlaceCleaning.replacesInput(folder, input.names(), input.readOptions(), target)) {
            inPlace = newLog(folder);
        }
        RecoveryFiles files = new RecoveryFiles(console, removed, inPlace, rejects, output.toFile() ? 1 : 0);
        check(
                !files.wouldReplaceOnlyCopy(),
                removed + ": --removed would overwrite " + OverwriteGuard.ONLY_COPY + " (choose another name)");
        return files;
    }

    private InPlaceLog newLog(Path target) throws IOException {
        return resume ? InPlaceLog.resumed(target, removed) : InPlaceLog.next(target, removed);
    }

    private boolean isInPlace() {
        return recovery.inPlace() != null;
    }

    private void withRecoveryFiles(SingleOutputOption.FilesBody body) throws IOException {
        withOutputFiles(recovery.paths(), this::describeRun, files -> {
            recovery.failOnClosedPipe(files, report);
            body.write(files);
        });
    }

    /** Adds the learned templates to the cleaner: those of an interrupted run, or else new ones. */
    private void prepareTemplates(InputReadings readings, Optional<TemplateCheckpoint> checkpoint) throws IOException {
        Optional<SiteTemplates> saved =
                resume && checkpoint.isPresent() ? checkpoint.get().read() : Optional.empty();
        SiteTemplates learned = saved.isPresent() ? saved.get() : learn(readings, checkpoint);
        if (learnTemplates) {
            addTemplates(TemplateOverrides.learnedUnder(model.templates(), learned));
        }
    }

    private SiteTemplates learn(InputReadings readings, Optional<TemplateCheckpoint> checkpoint) throws IOException {
        if (checkpoint.isPresent()) {
            checkpoint.get().delete();
        }
        SiteTemplates learned = learnTemplates
                ? new TemplateLearning(console, readings, input.threads()).learnUnder(classifier, model.templates())
                : SiteTemplates.NONE;
        if (checkpoint.isPresent() && learnTemplates) {
            checkpoint.get().write(learned);
        }
        return learned;
    }

    /** Decides whether the command ends with a summary. A client's requests are not all articles, so they are only counted. */
    private void finished(DocumentRun run) {
        if (requestField != null) {
            run.sum();
        } else if (!writesToStandardError() && (page != null || !run.isSingleFailure())) {
            runDetails = run.details();
        }
    }

    /** Returns whether a summary would end up inside one of the outputs. */
    private boolean writesToStandardError() {
        return OverwriteGuard.outputs(spec, FILE_OPTIONS).stream()
                .anyMatch(file -> Destination.isStandardError(file.path()));
    }

    private CleanedRecords.Options recordOptions() {
        return new CleanedRecords.Options(target, recovery.hasLog(), results, csvSafe, skipOffTopic);
    }

    private RecordCleaner recordCleaner() {
        CleaningTally tally = new CleaningTally(cleaner, outcomes, summary, rejects, guard, page, usesTemplates());
        ClientBatches batches = new ClientBatches(coverage, model.templateWarnings());
        return new RecordCleaner(
                cleaner,
                input,
                detailedRecords(),
                tally,
                requestField,
                batches,
                cannotClean,
                recovery.hasLog(),
                duplicates);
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
}
