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
import org.parasift.classify.internal.file.Destination;
import org.parasift.cli.command.NoModelException;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.IdCheck;
import org.parasift.cli.command.options.OverwriteGuard;
import org.parasift.cli.internal.DropLabels;
import org.parasift.cli.internal.client.ClientBatches;
import org.parasift.cli.internal.folder.EarlierResults;
import org.parasift.cli.internal.folder.FolderTarget;
import org.parasift.cli.internal.folder.InPlaceCleaning;
import org.parasift.cli.internal.recovery.InPlaceLog;
import org.parasift.cli.internal.recovery.RecoveryFiles;
import org.parasift.cli.internal.recovery.Rejects;
import org.parasift.cli.internal.run.DocumentRun;
import org.parasift.cli.output.Checkpoint;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.write.OutputTarget;
import org.parasift.io.internal.write.OutputTarget.Scope;
import org.parasift.train.internal.report.CleaningReport;
import org.parasift.train.internal.report.CleaningSummary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Writes articles without the paragraphs that the model drops. This class checks the files and the model, and reports the
 * result. A {@link CleanRun} fills the outputs: a {@link RecordCleaner} cleans each record, and a {@link StreamSink} or
 * {@link FolderSink} writes it.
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

    @Mixin
    private final CleanOptions options = new CleanOptions();

    /** Explains why the model can only classify, or is empty. */
    private String cannotClean = "";

    private @Nullable CleaningReport page;
    private @Nullable Rejects rejects;
    private @Nullable DuplicateMarks duplicates;

    /** The file that {@code -o} names, if it is also the input. */
    private @Nullable Path replacedFile;

    @SuppressWarnings("NullAway.Init") // set by checkFiles
    private OutputTarget target;

    @Override
    protected OverwriteGuard checkFiles() throws IOException {
        input.readForMarkdown(options.markdown.isSet());
        if (options.folder == null) {
            options.folder = output.takeFolder().orElse(null);
        }
        Optional<OutputFormat> named = output.namedFormat(options.to, List.of(OutputFormat.values()));
        if (named.isPresent()) {
            options.to = named.get();
        } else if (options.folder == null) {
            options.to = DefaultFormat.ofClean(spec, console, input.ownFormats(console));
        }
        target = new OutputTarget(
                options.to, output.choice(named), options.folder == null ? input.scope() : Scope.ONE_RECORD);
        input.readFor(target);
        check(
                !options.results || options.to != OutputFormat.TEXT,
                "--results requires a table (use -o FILE.csv or --to csv)");
        check(!"-".equals(options.rejectsName), "--rejects requires a file or folder");
        rejects = options.rejectsName == null ? null : new Rejects(spec, options.rejectsName);
        input.emptyRows = true;
        List<OverwriteGuard.Output> outputs = OverwriteGuard.outputs(spec, FILE_OPTIONS);
        if (options.folder != null && FolderTarget.isPartlyReplaced(options.folder)) {
            // They are complete, and would count as inputs if they are in the folder.
            outputs.removeIf(
                    file -> file.option().equals("--removed") || file.option().equals("--rejects"));
        }
        if (!writesFiles() || OptionValues.isDash(options.removed) || options.report.instead()) {
            outputs.add(new OverwriteGuard.Output("redirection", Path.of("/dev/stdout")));
        }
        replacedFile = replacedFile();
        Set<String> outputOptions = Set.of("--output", "--removed", "--rejects", "--report", "--out-dir");
        boolean fillsFolder = (options.folder != null && Files.isDirectory(options.folder))
                || (rejects != null && rejects.file().isEmpty());
        return new OverwriteGuard(spec, outputOptions, outputs, replacedFile != null, fillsFolder);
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
        options.check(this, output.toFile(), resume);
        load();
        cleaner = cleaner.keepAtLeast(options.least == null ? 0 : options.least);
        Model read = classifier.model();
        checkModel(read);
        CleaningSummary summary = new CleaningSummary(read);
        page = options.report.isWanted() ? new CleaningReport(read, rescue) : null;
        duplicates = options.markDuplicates ? new DuplicateMarks() : null;
        RecoveryFiles recovery = recoveryFiles();
        CleanRun run =
                new CleanRun(this, options, console, target, recovery, rejects, () -> recordCleaner(recovery, summary));
        RunSummary runSummary = new RunSummary(console, summary, outcomes);
        boolean wasReplaced = false;
        try {
            if (resume && recovery.hasReplacedFile(run.describeRun())) {
                console.complain(replacedFile + ": the interrupted run had already replaced it"
                        + (page == null ? "" : ", so no report was written"));
                TemplateCheckpoint.beside(Objects.requireNonNull(replacedFile), "")
                        .delete();
                wasReplaced = true;
            } else {
                clean(run, read, runSummary);
            }
        } finally {
            boolean isLogComplete = wasReplaced || run.isLogComplete();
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
        boolean showsIds =
                options.report.isWanted() || options.removed != null || replacedFile != null || options.folder != null;
        return new IdCheck(
                showsIds,
                _ -> false,
                options.folder == null ? _ -> false : EarlierResults.among(input.names(), options.folder));
    }

    /** Cleans the input, and then writes the warnings, the report and the summary. */
    private void clean(CleanRun run, Model read, RunSummary runSummary) throws IOException {
        markOutputFolders();
        Optional<CleanRun.Result> result = run.clean();
        exitCode = result.map(CleanRun.Result::exitCode).orElse(exitCode);
        Optional<String> details = result.flatMap(done -> summaryDetails(done.records()));
        console.out().flush();
        if (options.requestField == null) { // a client asks for the warnings on each of its batches
            coverage.warn(console);
        }
        if (usesTemplates()) {
            outcomes.tellTemplates(console);
        }
        outcomes.tell(console, read, options.skipOffTopic);
        if (duplicates != null) {
            duplicates.warn(console);
        }
        if (page != null) {
            boolean piped = !writesFiles() || input.names().contains("-");
            options.report.write(console, page, read, Rerun.of(spec, run.inPlaceLog(), piped));
        }
        details.ifPresent(text -> runSummary.tell(text, page != null, duplicates));
    }

    /** Describes the layout and speed of a run that ends with a summary. A client's requests are not all articles, so they are only counted. */
    private Optional<String> summaryDetails(DocumentRun records) {
        if (options.requestField != null) {
            records.sum();
            return Optional.empty();
        }
        boolean hasSummary = !writesToStandardError() && (page != null || !records.isSingleFailure());
        return hasSummary ? Optional.of(records.details()) : Optional.empty();
    }

    private void checkModel(Model read) {
        cannotClean = model.cleaningRefusal().orElse("");
        if (!read.labels().contains(read.policy().dropLabel()) && drop.isEmpty()) {
            cannotClean = model.shown() + ": the model has no label to remove (its labels: "
                    + String.join(", ", read.labels())
                    + "); " + DropLabels.ADVICE
                    + ", or use predict or classify to write the labels, or --drop to remove phrases";
        }
        if (!cannotClean.isEmpty() && options.requestField == null) {
            throw new NoModelException(cannotClean);
        }
        if (options.learnTemplates) {
            model.requireTemplateSupport(read);
        }
    }

    /** Decides whether the run works in place, and which logs it writes. */
    private RecoveryFiles recoveryFiles() throws IOException {
        InPlaceLog inPlace = null;
        if (replacedFile != null) {
            inPlace = newLog(replacedFile);
        } else if (options.folder != null && FolderTarget.isPartlyReplaced(options.folder)) {
            inPlace = InPlaceLog.latest(options.folder, options.removed);
        } else if (options.folder != null
                && InPlaceCleaning.replacesInput(options.folder, input.names(), input.readOptions(), target)) {
            inPlace = newLog(options.folder);
        }
        RecoveryFiles files = new RecoveryFiles(console, options.removed, inPlace, rejects, output.toFile() ? 1 : 0);
        check(
                !files.wouldReplaceOnlyCopy(),
                options.removed + ": --removed would overwrite " + OverwriteGuard.ONLY_COPY + " (choose another name)");
        return files;
    }

    private InPlaceLog newLog(Path target) throws IOException {
        return resume ? InPlaceLog.resumed(target, options.removed) : InPlaceLog.next(target, options.removed);
    }

    private boolean writesFiles() {
        return options.folder != null || output.toFile();
    }

    private boolean usesTemplates() {
        return options.learnTemplates || !classifier.model().templates().isEmpty();
    }

    /** Returns whether a summary would end up inside one of the outputs. */
    private boolean writesToStandardError() {
        return OverwriteGuard.outputs(spec, FILE_OPTIONS).stream()
                .anyMatch(file -> Destination.isStandardError(file.path()));
    }

    private RecordCleaner recordCleaner(RecoveryFiles recovery, CleaningSummary summary) {
        CleaningTally tally = new CleaningTally(cleaner, outcomes, summary, rejects, guard, page, usesTemplates());
        ClientBatches batches = new ClientBatches(coverage, model.templateWarnings());
        return new RecordCleaner(
                cleaner,
                input,
                detailedRecords(),
                tally,
                options.requestField,
                batches,
                cannotClean,
                recovery.hasLog(),
                duplicates);
    }
}
