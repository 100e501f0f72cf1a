package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.classify.Model;
import org.parasift.classify.internal.file.Destination;
import org.parasift.cli.command.options.OverwriteGuard;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.common.NoModelException;
import org.parasift.cli.common.ShellWords;
import org.parasift.cli.common.options.ModelOption;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.cleaning.CleanJob;
import org.parasift.io.internal.cleaning.CleanOutputs;
import org.parasift.io.internal.cleaning.InPlaceLog;
import org.parasift.io.internal.job.IdCheck;
import org.parasift.io.internal.job.JobResult;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.write.OutputTarget;
import org.parasift.io.internal.write.OutputTarget.Scope;
import org.parasift.train.internal.report.CleaningReport;
import org.parasift.train.internal.report.CleaningSummary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Writes articles without the paragraphs that the model drops. This class checks the files and the model, runs a
 * {@link CleanJob}, and reports the result.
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

    @SuppressWarnings("NullAway.Init") // set by checkFiles
    private CleanOutputs outputs;

    @Override
    protected ProtectedFiles checkFiles() throws IOException {
        input.readForMarkdown(options.markdown.isSet());
        if (options.folder == null) {
            options.folder = output.takeFolder().orElse(null);
        }
        Optional<OutputFormat> named = output.namedFormat(options.to, List.of(OutputFormat.values()));
        if (named.isPresent()) {
            options.to = named.get();
        } else if (options.folder == null) {
            options.to = DefaultFormat.ofClean(spec, console, input.ownFormats());
        }
        OutputTarget target = new OutputTarget(
                options.to, output.choice(named), options.folder == null ? input.scope() : Scope.ONE_RECORD);
        input.readFor(target);
        input.readEmptyRows();
        check(
                !options.results || options.to != OutputFormat.TEXT,
                "--results requires a table (use -o FILE.csv or --to csv)");
        check(!"-".equals(options.rejectsName), "--rejects requires a file or folder");
        outputs = options.outputs(spec, target, output.file());

        List<OverwriteGuard.Output> written = OverwriteGuard.outputs(spec, FILE_OPTIONS);
        if (outputs.isPartlyReplaced()) {
            // They are complete, and would count as inputs if they are in the folder.
            written.removeIf(
                    file -> file.option().equals("--removed") || file.option().equals("--rejects"));
        }
        if (outputs.usesStandardOutput()) {
            written.add(new OverwriteGuard.Output("redirection", Path.of("/dev/stdout")));
        }
        Optional<String> obstacle = outputs.obstacle(input);
        check(
                obstacle.isEmpty(),
                input.names().getFirst() + ": -o would overwrite the input, and " + obstacle.orElse(""));
        Set<String> outputOptions = Set.of("--output", "--removed", "--rejects", "--report", "--out-dir");
        return protect(outputOptions, written, outputs.replacesFile(input), outputs.fillsFolder());
    }

    @Override
    IdCheck idCheck() throws IOException {
        return rescue.hasIds() ? super.idCheck() : outputs.idCheck(input);
    }

    @Override
    protected void run() throws IOException {
        options.check(this, output.toFile(), resume);
        load();
        Optional<String> cleaningRefusal = checkModel(classifier.model());
        CleanJob job = new CleanJob(input, outputs, guard, rules(), options.settings(resume));
        Optional<String> refusal = job.refusal().map(problem -> problem.in(console.wording()));
        check(refusal.isEmpty(), refusal.orElse(""));
        try {
            if (job.endIfReplaced()) {
                console.complain(outputs.file() + ": the interrupted run had already replaced it"
                        + (options.report.isWanted() ? ", so no report was written" : ""));
            } else {
                clean(job, cleaningRefusal);
            }
        } finally {
            Optional<InPlaceLog> log = job.completeLog();
            if (log.isPresent() && !writesToStandardError()) {
                tellUndo(log.get());
            }
            job.acknowledge();
        }
    }

    /** Throws if the model can only classify. A client may ask for just that, so it gets the reason instead. */
    private Optional<String> checkModel(Model read) {
        Optional<String> refusal = model.cleaningRefusal();
        if (!read.labels().contains(read.policy().dropLabel()) && drop.isEmpty()) {
            refusal = Optional.of(model.shown() + ": the model has no label to remove (its labels: "
                    + String.join(", ", read.labels()) + "); " + ModelOption.DROP_LABEL_ADVICE
                    + ", or use predict or classify to write the labels, or --drop to remove phrases");
        }
        if (refusal.isPresent() && options.requestField == null) {
            throw new NoModelException(refusal.get());
        }
        if (options.learnTemplates) {
            model.requireTemplateSupport(read);
        }
        return refusal;
    }

    /** Cleans the input, and then writes the warnings, the report and the summary. */
    private void clean(CleanJob job, Optional<String> cleaningRefusal) throws IOException {
        Model read = classifier.model();
        boolean usesTemplates = options.learnTemplates || !read.templates().isEmpty();
        CleaningReport page = options.report.isWanted() ? new CleaningReport(read, rescue) : null;
        SummaryTally tally = new SummaryTally(console, outcomes, new CleaningSummary(read), page, usesTemplates);
        markOutputFolders();
        Optional<JobResult> result = job.run(tally, cleaningRefusal);
        exitCode = ExitCode.of(result.map(JobResult::isSuccess).orElse(true));
        console.out().flush();

        if (options.requestField == null) { // a client asks for the warnings on each of its batches
            coverage.warn(console::complain);
        }
        if (usesTemplates) {
            outcomes.tellTemplates(console);
        }
        outcomes.tell(console, read, options.skipOffTopic);
        job.duplicates().ifPresent(marks -> marks.warn(console));
        if (page != null) {
            boolean piped = (options.folder == null && !output.toFile())
                    || input.names().contains("-");
            options.report.write(
                    console, page, read, Rerun.of(spec, job.completeLog().orElse(null), piped));
        }
        result.ifPresent(done -> {
            if (options.requestField != null) { // a client's requests are not all articles, so they are only counted
                sum(done);
            } else if (!writesToStandardError() && (page != null || !done.isSingleFailure())) {
                tally.tell(done.details());
                job.duplicates().ifPresent(marks -> console.say("marked    " + marks.summary()));
            }
        });
    }

    /** Prints the command that undoes a run in place. */
    private void tellUndo(InPlaceLog log) throws IOException {
        if (log.isInside()) {
            console.complain(log.file() + " has the removed text; move or delete it before you share the folder");
        }
        List<String> words = new ArrayList<>(Launcher.current().words());
        words.addAll(RestoreCommand.undoing(log));
        console.say("to undo   " + ShellWords.line(words));
    }

    /** Returns whether a summary would end up inside one of the outputs. */
    private boolean writesToStandardError() {
        return OverwriteGuard.outputs(spec, FILE_OPTIONS).stream()
                .anyMatch(file -> Destination.isStandardError(file.path()));
    }
}
