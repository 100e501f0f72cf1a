package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Model;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.cli.command.NoModelException;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.OverwriteGuard;
import org.parasift.cli.command.options.ReportOption;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.OutputFiles;
import org.parasift.cli.output.OutputFolder;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.Documents;
import org.parasift.io.document.Document;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.CleanedRecords.Entry;
import org.parasift.io.internal.write.JoinedTexts;
import org.parasift.io.internal.write.JsonArray;
import org.parasift.io.internal.write.PredictionRecords;
import org.parasift.train.io.AtomicFile;
import org.parasift.train.report.CleaningReport;
import org.parasift.train.report.ReportedArticle;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes articles without the paragraphs that the model drops. */
@Command(
        name = "clean",
        header = "Removes boilerplate from articles.",
        description =
                "Writes each article without the paragraphs that the model drops. Paragraphs marked for review are"
                        + " kept. Table and JSONL output keep every input column.",
        footer = """
                With --removed, 'restore' rebuilds text files, and tables or JSON written as csv, tsv, json or jsonl, byte \
                for byte. Compressed input is restored decompressed, and pages and crawls as their extracted text.

                Examples:
                  parasift clean article.txt
                  parasift clean articles.csv -o clean.csv --learn-templates --report removed.html
                  parasift clean articles.csv -o clean.csv.gz --results --skip-off-topic --rejects rejects.csv
                  parasift clean articles/ --out-dir clean/
                  parasift clean articles.jsonl --to jsonl -o clean.jsonl --resume
                  parasift clean article.txt --removed removed.jsonl > clean.txt
                  parasift restore clean.txt --removed removed.jsonl > article.txt""")
public final class CleanCommand extends ArticleCommand {
    private static final PredictionRecords PREDICTIONS =
            new PredictionRecords(PredictionFormat.JSONL, false, false, false);

    @Option(
            names = "--to",
            paramLabel = "OUT-FORMAT", // not FORMAT: completion looks up values by this name
            description = "text, csv, tsv, jsonl or json (default: from the suffix of -o, otherwise text).")
    private OutputFormat to = OutputFormat.TEXT;

    @Option(
            names = "--out-dir",
            paramLabel = "FOLDER",
            description =
                    "Write each record to its own file in FOLDER, named after its id and keeping the input's subfolders."
                            + " With --resume, existing files are skipped.")
    private @Nullable Path folder;

    @Option(
            names = "--removed",
            paramLabel = "FILE",
            description =
                    "Log the removed text as JSONL, with offsets, label, probability and reason. Required for 'restore'.")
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
                    "Add each article's outcome, topic, topic probability and number of removed paragraphs as columns"
                            + " of CSV and TSV output. JSON output always has them.")
    private boolean results;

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
            description =
                    "Prefix ' to values that a spreadsheet would evaluate, which start with = + - or @ and are not numbers.")
    private boolean csvSafe;

    @Option(
            names = "--learn-templates",
            description = "First find the boilerplate that recurs on each site of the input, as 'parasift templates'"
                    + " does, and remove it too. The rows of a --templates file take precedence.")
    private boolean learnTemplates;

    @Mixin
    private final ReportOption report = new ReportOption();

    /** Lets the Python package use one process for all its calls: this field holds a record's {@link ClientRequest}. */
    @Option(
            names = {"--request-field", "--classify-field"},
            hidden = true)
    private @Nullable String requestField;

    /** Explains why the model can only classify, or is empty. */
    private String cannotClean = "";

    private record Cleaned(
            @Nullable CleanedArticle result, @Nullable Reported reported, Supplier<Entry> entry) {
        static final Cleaned SKIPPED = new Cleaned(null, null, () -> new Entry("", ""));

        static Cleaned formatted(CleanedArticle result, String line) {
            return new Cleaned(result, null, () -> new Entry(line, ""));
        }
    }

    /** What the report needs of an article, computed while the worker thread still holds its analysis. */
    private record Reported(ReportedArticle article, List<Template> templates) {}

    private final CleaningReport summary = new CleaningReport();
    private @Nullable Rejects rejects;
    private boolean replacedInput;

    @Override
    protected OverwriteGuard checkFiles() throws IOException {
        if (folder == null) {
            folder = output.takeFolder().orElse(null);
        }
        to = output.format(to, List.of(OutputFormat.values()));
        check(!results || to != OutputFormat.TEXT, "--results requires a table (use -o FILE.csv or --to csv)");
        check(!"-".equals(rejectsName), "--rejects requires a file or folder");
        rejects = rejectsName == null ? null : new Rejects(spec, rejectsName);
        input.emptyRows = to != OutputFormat.TEXT;
        List<OverwriteGuard.Output> outputs =
                OverwriteGuard.outputs(spec, Set.of("--output", "--removed", "--rejects", "--report"));
        if (folder == null && !output.toFile()) {
            outputs.add(new OverwriteGuard.Output("redirection", Path.of("/dev/stdout")));
        }
        String first = input.names().get(0);
        boolean inPlace = input.names().size() == 1
                && output.file()
                        .filter(file -> Files.isRegularFile(file) && OverwriteGuard.same(file, Path.of(first)))
                        .isPresent();
        if (inPlace) {
            replacedInput = true;
            Optional<String> obstacle = InPlaceCleaning.obstacle(first, input.readOptions(), to, false);
            check(obstacle.isEmpty(), first + ": -o would overwrite the input, and " + obstacle.orElse(""));
            check(
                    !skipOffTopic || rejects != null || removed != null,
                    first + ": -o would overwrite the input, and --skip-off-topic would lose records (add --rejects)");
        }
        Set<String> options = Set.of("--output", "--removed", "--rejects", "--report", "--out-dir");
        boolean fillsFolder = (folder != null && Files.isDirectory(folder))
                || (rejects != null && rejects.file().isEmpty());
        return new OverwriteGuard(spec, options, outputs, inPlace, fillsFolder);
    }

    @Override
    protected void run() throws IOException {
        boolean elsewhere = folder != null || output.toFile();
        check(!(folder != null && output.toFile()), "--out-dir and -o cannot be combined");
        check(!resume || elsewhere, "--resume requires -o FILE or --out-dir");
        check(!OptionValues.isDash(removed) || elsewhere, "--removed - requires -o FILE or --out-dir");
        check(!OptionValues.isDash(removed) || !resume, "--resume cannot continue --removed -");
        check(
                !report.instead() || (elsewhere && !OptionValues.isDash(removed)),
                "--report - requires all other output to go to files");
        check(!learnTemplates || requestField == null, "--learn-templates cannot answer requests one by one");
        load();
        cleaner = cleaner.keepAtLeast(least == null ? 0 : least);
        Model read = classifier.model();
        if (!read.labels().contains(read.policy().dropLabel()) && drop.isEmpty()) {
            cannotClean =
                    model.shown() + ": the model has no label " + read.policy().dropLabel()
                            + ", so it can remove nothing (its labels: " + String.join(", ", read.labels())
                            + "); use predict or classify to write the labels, or --drop to remove phrases";
            if (requestField == null) {
                throw new NoModelException(cannotClean);
            }
        }
        if (learnTemplates) {
            model.requireTemplateSupport(read);
        }
        String how = "clean " + to + " " + settings() + (least == null ? "" : " keep " + least)
                + (results ? " results" : "") + (csvSafe ? " safe" : "") + (skipOffTopic ? " skip" : "")
                + (rejects == null ? "" : " rejects " + rejectsName) + (learnTemplates ? " learn-templates" : "");
        try (InputReadings readings =
                learnTemplates ? InputReadings.repeated(console, input) : InputReadings.streaming(console, input)) {
            write(readings, how);
        }
        console.out().flush();
        if (requestField == null) { // a client's pages declare their sites only after they are counted
            coverage.warn(console);
        }
        if (usesTemplates()) {
            outcomes.tellTemplates(console);
        }
        outcomes.tell(console, read, skipOffTopic);
        if (report.isWanted()) {
            boolean piped = !elsewhere || input.names().contains("-");
            report.write(console, summary.html(read, Rerun.of(spec, replacedInput, piped)));
        }
    }

    private boolean usesTemplates() {
        return learnTemplates || !classifier.model().templates().isEmpty();
    }

    private void write(InputReadings readings, String how) throws IOException {
        List<Path> others = new ArrayList<>();
        if (removed != null && !OptionValues.isDash(removed)) {
            others.add(removed);
        }
        int rejectsIndex = others.size() + (output.toFile() ? 1 : 0);
        Optional.ofNullable(rejects).flatMap(Rejects::file).ifPresent(others::add);
        try (OutputFolder into = folder == null ? null : OutputFolder.open(folder, to.suffix());
                Rejects rejected = rejects) {
            Optional<TemplateCheckpoint> checkpoint = checkpoint(how);
            write(others, () -> how, files -> {
                if (rejected != null) {
                    rejected.open(files, rejectsIndex);
                }
                if (into == null) {
                    prepareTemplates(readings, checkpoint);
                    toOne(readings, files);
                } else {
                    try (InPlaceJournal journal = files == null ? openJournal() : null) {
                        prepareTemplates(readings, checkpoint);
                        toFolder(readings, files, into, journal);
                    }
                }
                if (rejected != null) {
                    rejected.end();
                }
            });
            if (checkpoint.isPresent()) {
                checkpoint.get().delete();
            }
        }
    }

    private Optional<TemplateCheckpoint> checkpoint(String how) {
        if (folder != null) {
            return Optional.of(TemplateCheckpoint.in(folder, how));
        }
        return output.file()
                .filter(file -> !AtomicFile.isDevice(file))
                .map(file -> TemplateCheckpoint.beside(file, how));
    }

    private @Nullable InPlaceJournal openJournal() throws IOException {
        return InPlaceJournal.open(Objects.requireNonNull(folder), input.names(), resume)
                .orElse(null);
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
                ? new TemplateLearning(console, readings, input.threads()).learn(classifier)
                : SiteTemplates.NONE;
        // A folder has no other checkpoint that would notice a changed template file.
        if (checkpoint.isPresent() && (learnTemplates || (folder != null && usesTemplates()))) {
            checkpoint.get().write(learned);
        }
        return learned;
    }

    private CleanedRecords newRecords() {
        return new CleanedRecords(new CleanedRecords.Options(to, removed != null, results, csvSafe, skipOffTopic));
    }

    /** Returns the output for removed spans, or null without --removed. */
    private @Nullable RecordOutput spans(@Nullable OutputFiles files) {
        if (removed == null) {
            return null;
        }
        return files == null || OptionValues.isDash(removed) ? console.out() : files.out(output.toFile() ? 1 : 0);
    }

    private void toOne(InputReadings readings, @Nullable OutputFiles files) throws IOException {
        OutputFiles own = output.toFile() ? files : null;
        RecordOutput out = own == null ? console.out() : own.out(0);
        RecordOutput spans = spans(files);
        JoinedTexts joined =
                own == null ? new JoinedTexts(true, false) : new JoinedTexts(own.records() == 0, own.lineOpen(0));
        JsonArray array = new JsonArray(to == OutputFormat.JSON, own != null && own.isContinued(0));
        CleanedRecords records = newRecords();
        scanColumns(readings, records);
        DocumentRun run = newRun(files, own == null).from(readings);
        exitCode = run.run(document -> clean(records, document, ""), new DocumentRun.Sink<Cleaned>() {
            @Override
            public void write(Document document, Cleaned cleaned) throws IOException {
                Entry entry = cleaned.entry().get();
                emit(spans == null && to == OutputFormat.TEXT ? new Entry(joined.next(entry.text()), "") : entry);
                account(document, cleaned);
            }

            @Override
            public void skip(Document document) throws IOException {
                records.skip(document, text -> text.clean(cleaner));
                account(document, Cleaned.SKIPPED);
            }

            @Override
            public void end(Documents documents) throws IOException {
                emit(records.end(documents.header(), documents.blank()));
                out.write(array.end());
            }

            private void emit(Entry entry) throws IOException {
                out.write(array.next(entry.text()));
                if (spans != null) {
                    spans.write(entry.log());
                }
            }
        });
        out.flush();
        run.sum();
    }

    private void scanColumns(InputReadings readings, CleanedRecords records) throws IOException {
        if (records.isSequential() || (rejects != null && rejects.mayBeTable())) {
            ColumnScan.run(readings, input, document -> {
                records.expect(document);
                if (rejects != null && document instanceof Document.Text text) {
                    rejects.expect(text);
                }
            });
        }
    }

    private void toFolder(
            InputReadings readings, @Nullable OutputFiles files, OutputFolder into, @Nullable InPlaceJournal journal)
            throws IOException {
        RecordOutput spans = spans(files);
        boolean leave = resume && spans == null && rejects == null;
        Predicate<String> finished = journal == null ? name -> leave && into.has(name) : journal::isFinished;
        scanColumns(readings, new CleanedRecords(OutputFormat.TEXT, false)); // only rejects can be one table
        long[] stale = new long[1];
        DocumentRun run = newRun(files, OptionValues.isDash(removed)).from(readings);
        exitCode = run.run(
                document -> finished.test(into.name(document))
                        ? Cleaned.SKIPPED
                        : clean(newRecords(), document, into.name(document)),
                new DocumentRun.Sink<Cleaned>() {
                    @Override
                    public void write(Document document, Cleaned done) throws IOException {
                        Entry cleaned = done.entry().get();
                        CleanedArticle result = done.result();
                        account(document, done);
                        String name = into.name(document);
                        if (document instanceof Document.Text && !into.take(name)) {
                            run.fail(name + ": two records have this name (expected ids that differ)");
                            return;
                        }
                        if (result != null && skipOffTopic && result.isDroppedAsOffTopic()) {
                            stale[0] += into.has(name) ? 1 : 0;
                        } else if (document instanceof Document.Text text && !finished.test(name)) {
                            Optional<String> conflict = conflict(text, name);
                            if (conflict.isPresent()) {
                                run.fail(name + ": --out-dir would overwrite " + conflict.get());
                                return;
                            }
                            if (journal != null) {
                                journal.add(name, cleaned.text());
                            }
                            into.write(name, cleaned.text());
                        }
                        if (spans != null) {
                            spans.write(cleaned.log());
                        }
                    }

                    @Override
                    public void skip(Document document) throws IOException {
                        into.take(into.name(document));
                        account(document, Cleaned.SKIPPED);
                    }
                });
        if (journal != null) {
            journal.complete();
        }
        if (stale[0] > 0) {
            console.complain(folder + " already had " + Figures.count(stale[0], "file")
                    + " of skipped articles; none was deleted");
        }
        run.sum();
    }

    /** Runs on a worker thread and does everything that does not depend on the order of records. */
    private Cleaned clean(CleanedRecords records, Document document, String file) {
        if (!(document instanceof Document.Text sent)) {
            return new Cleaned(null, null, () -> records.of((Document.Failed) document));
        }
        ClientRequest request = requestField == null ? ClientRequest.CLEAN : ClientRequest.in(sent, requestField);
        Document.Text text = request.article(sent, input);
        CleanedArticle result = text.clean(cleaner);
        if (request.classify()) {
            return Cleaned.formatted(
                    result,
                    request.details() ? detailedRecords().predictions(text, result) : PREDICTIONS.of(text, result));
        }
        if (!cannotClean.isEmpty()) {
            return new Cleaned(null, null, () -> records.of(new Document.Failed(text.id(), cannotClean)));
        }
        if (request.details()) {
            return Cleaned.formatted(result, detailedRecords().cleaned(text, result));
        }
        if (removed != null) {
            result.removed(); // computes the reasons while this thread still holds the article's features
        }
        Reported reported = report.isWanted() ? reported(text, result) : null;
        if (records.isSequential()) {
            return new Cleaned(result, reported, () -> records.of(text, result, file));
        }
        Entry entry = records.of(text, result, file);
        return new Cleaned(result, reported, () -> entry);
    }

    /** Counts and reports a record, in input order. An article without a result was written by an interrupted run. */
    private void account(Document document, Cleaned cleaned) throws IOException {
        if (!(document instanceof Document.Text text)) {
            summary.addFailure();
            return;
        }
        CleanedArticle result = cleaned.result();
        if (result == null) {
            outcomes.countResumed();
        } else {
            outcomes.count(result);
        }
        if (rejects != null) {
            rejects.write(text, result, guard);
        }
        if (report.isWanted()) {
            Reported reported =
                    Objects.requireNonNullElseGet(cleaned.reported(), () -> reported(text, text.clean(cleaner)));
            summary.add(reported.article(), reported.templates());
        }
    }

    private Reported reported(Document.Text text, CleanedArticle result) {
        ReportedArticle article = ReportedArticle.of(text, cleaner, result);
        return new Reported(usesTemplates() ? article.at(text.templateSite()) : article, article.removingTemplates());
    }

    /** Describes the file that writing a record to the output folder would destroy, if any. */
    private Optional<String> conflict(Document.Text text, String name) throws IOException {
        Path target = Objects.requireNonNull(folder).resolve(name);
        String source = text.origin().file();
        Optional<String> conflict = guard.conflict(target);
        boolean inPlace = conflict.isPresent()
                && OverwriteGuard.same(target, Path.of(source))
                && InPlaceCleaning.obstacle(source, input.readOptions(), to, true)
                        .isEmpty();
        replacedInput |= inPlace;
        return inPlace ? Optional.empty() : conflict;
    }
}
