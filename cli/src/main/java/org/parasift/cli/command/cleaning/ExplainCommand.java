package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.cli.command.options.JobCommand;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.common.options.MarkupOptions;
import org.parasift.cli.common.options.ModelOption;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.common.options.WholeLinesOption;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.cli.internal.explain.ArticleSummary;
import org.parasift.cli.internal.explain.ContributionList;
import org.parasift.cli.internal.explain.LabelExplanations;
import org.parasift.cli.internal.explain.ParagraphExplanations;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.job.IdCheck;
import org.parasift.io.internal.job.Job;
import org.parasift.io.internal.job.JobResult;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.read.LabelledLines;
import org.parasift.io.internal.template.TemplateCoverage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Explains predictions by their strongest feature contributions. */
@Command(name = "explain", header = "Shows why an article or paragraph gets its prediction.", footer = """

                A terminal shows a summary of the first articles; -p N, --reasons N or redirected output give the details. Each article starts with its topic and the words behind it. For each paragraph, the output has its text, probability, thresholds and decision, then the feature contributions, strongest first. They add up to the score on the last line; positive ones support the label named there. Except on a terminal, feature names follow in brackets. A line that is divided into segments is followed by the explanation of each.

                Examples:
                  parasift explain article.txt --paragraph 3
                  parasift explain articles.csv --id articles:17
                  parasift explain article.txt --reasons 100 -o reasons.txt""")
public final class ExplainCommand extends JobCommand {

    @Mixin
    private final ModelOption model = new ModelOption();

    @Mixin
    private final MarkupOptions markup = new MarkupOptions();

    @Mixin
    private final WholeLinesOption wholeLines = new WholeLinesOption();

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Explain only the article with this id, as shown in the cleaning report. Repeatable.")
    private List<String> ids = new ArrayList<>();

    @Option(
            names = {"-p", "--paragraph"},
            paramLabel = "N",
            description = "Zero-based index of the paragraph to explain (default: all).")
    private @Nullable Integer paragraph;

    @Option(
            names = "--reasons",
            converter = OptionValues.Count.class,
            paramLabel = "N",
            description = "Number of contributions to list, also on a terminal (default: 12).")
    private int reasons = 12;

    @Option(
            names = "--label",
            paramLabel = "LABEL",
            description = "For a multi-label model, explain this label (default: the predicted ones). Repeatable.")
    private List<String> labels = new ArrayList<>();

    @Mixin
    private final SingleOutputOption output = new SingleOutputOption();

    private static final int MANY_RECORDS = 10;

    /** The number of lines that records may fill in a summary. The first record is shown in any case. */
    private static final int SCREEN = 20;

    /** The number of contributions in a summary's lists for the topic, and for the labels of a multi-label model. */
    private static final int FEW_REASONS = 3;

    /** The number of contributions in the summary of one paragraph. */
    private static final int BRIEF_REASONS = 7;

    private final SplitRows splitRows = new SplitRows();
    private List<String> modelLabels = List.of();
    private boolean isOnTerminal;
    private boolean isBrief;
    private long lines;
    private long shown;

    /** Whether a record did not fit in the summary. Worker threads read it. */
    private volatile boolean isScreenFull;

    @Override
    protected void run() throws IOException {
        isOnTerminal = console.isOutputOnTerminal() && !output.toFile();
        isBrief = isOnTerminal && !spec.commandLine().getParseResult().hasMatchedOption("--reasons");
        Optional<MultiLabelClassifier> multiLabel = model.readMultiLabel(console);
        multiLabel.ifPresent(classifier -> EncoderMessages.stateLimit(
                console, MultiLabelModelImpl.of(classifier.model()).recipe()));
        Function<InputDocument.Text, String> ofText =
                multiLabel.isPresent() ? labelExplainer(multiLabel.get()) : paragraphExplainer();
        Function<InputDocument.Text, String> explainer = ofText.compose(LabelledLines::withoutLabels);
        input.selectColumns();
        input.qualifyIds(new IdCheck(!ids.isEmpty()));
        TemplateCoverage coverage = model.templateCoverage();
        output.run(input, job -> {
            RecordOutput out = job.out();
            if (ids.isEmpty()) {
                explainAll(job, explainer, coverage);
            } else {
                explainSelected(explainer, coverage, out);
            }
            if (isBrief && lines > 0) {
                boolean hasParagraphs = multiLabel.isEmpty() && paragraph == null;
                out.write("more      add " + (hasParagraphs ? "-p N for one paragraph" : "--reasons N")
                        + ", or redirect the output for everything\n");
                out.flush();
            }
        });
        coverage.warn(console::complain);
        splitRows.warn(console, modelLabels);
    }

    private Function<InputDocument.Text, String> paragraphExplainer() throws IOException {
        check(labels.isEmpty(), "--label requires a model from train --multi-label");
        Model read = model.readForDecisions(console);
        EncoderMessages.stateLimit(console, ModelImpl.of(read).engine().recipe());
        MarkupChoice pages = markup.read(model, read);
        input.readFor(read.manifest());
        modelLabels = read.labels();
        ParagraphClassifier classifier = pages.applyTo(ParagraphClassifier.of(read));
        if (isBrief && paragraph == null) {
            return new ArticleSummary(classifier, model.isCleaner(), wholeLines, console.helpWidth())::of;
        }
        ContributionList contributions = new ContributionList(isBrief ? BRIEF_REASONS : reasons, !isOnTerminal);
        return new ParagraphExplanations(
                classifier, model.isCleaner(), wholeLines, paragraph, contributions, shortList())::of;
    }

    private ContributionList shortList() {
        return new ContributionList(isBrief ? FEW_REASONS : reasons, !isOnTerminal);
    }

    private Function<InputDocument.Text, String> labelExplainer(MultiLabelClassifier classifier) {
        check(paragraph == null, "--paragraph does not apply to a multi-label model, which reads whole texts");
        for (String label : labels) {
            check(
                    classifier.labels().contains(label),
                    model.shown() + " has no label " + Quoting.quote(label) + " ('parasift inspect' lists them)");
        }
        input.readWholeRecords();
        return new LabelExplanations(classifier, labels, shortList())::of;
    }

    private void explainAll(Job job, Function<InputDocument.Text, String> explainer, TemplateCoverage coverage)
            throws IOException {
        RecordOutput out = job.out();
        Function<InputDocument, String> explain = document -> document instanceof InputDocument.Text text && !canSkip()
                ? explainer.apply(text)
                : document.id() + ": not explained\n\n";
        JobResult result = job.records(input).checking(coverage).run(explain, (document, text) -> {
            splitRows.add(document);
            long length = text.lines().count();
            if (isScreenFull || (isBrief && lines > 0 && lines + length > SCREEN)) {
                isScreenFull = true;
            } else {
                write(text, out);
            }
        });
        exitCode = ExitCode.of(result.isSuccess());
        if (isScreenFull) {
            out.write("shown     " + shown + " of " + NumberFormats.grouped(result.records())
                    + " records; use --id to select another\n");
        } else if (result.records() > MANY_RECORDS) {
            console.complain(
                    "the input has " + NumberFormats.grouped(result.records()) + " records; use --id to select one");
        }
    }

    /** With --paragraph, every record is checked for that paragraph, so that the exit code does not depend on timing. */
    private boolean canSkip() {
        return isScreenFull && paragraph == null;
    }

    private void write(String explanation, RecordOutput out) throws IOException {
        out.write(explanation);
        lines += explanation.lines().count();
        shown++;
    }

    /** Reads the whole input, because ids may repeat. Errors in other records do not matter. */
    private void explainSelected(
            Function<InputDocument.Text, String> explainer, TemplateCoverage coverage, RecordOutput out)
            throws IOException {
        Set<String> wanted = ids.stream().map(ParagraphExplanations::oneLine).collect(Collectors.toSet());
        Set<String> missing = new TreeSet<>(wanted);
        String example = "";
        try (InputDocuments documents = input.open()) {
            while (documents.hasNext()) {
                InputDocument document = documents.next();
                String id = ParagraphExplanations.oneLine(document.id());
                example = example.isEmpty() ? id : example;
                String own = ParagraphExplanations.oneLine(document.ownId());
                if (!wanted.contains(id) && !wanted.contains(own)) {
                    continue;
                }
                missing.remove(id);
                missing.remove(own);
                switch (document) {
                    case InputDocument.Text text -> {
                        splitRows.add(text);
                        coverage.add(text.templateSiteSupplier());
                        write(explainer.apply(text), out);
                    }
                    case InputDocument.Failed failed -> {
                        console.complain(failed.reason());
                        exitCode = ExitCode.BAD_INPUT;
                    }
                }
            }
        }
        for (String id : missing) {
            console.complain(String.join(", ", input.names()) + ": no article has the id "
                    + Quoting.quote(id)
                    + (example.isEmpty() ? "" : " (the first id is " + Quoting.quote(example) + ")"));
            exitCode = ExitCode.BAD_INPUT;
        }
    }
}
