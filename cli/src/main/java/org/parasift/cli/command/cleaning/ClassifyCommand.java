package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.job.Job;
import org.parasift.io.internal.job.JobResult;
import org.parasift.io.internal.job.ModelFingerprint;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.predictions.DetailedRecords;
import org.parasift.io.internal.predictions.PredictionRecords;
import org.parasift.io.internal.predictions.PredictionUnit;
import org.parasift.io.internal.predictions.TitledPredictions;
import org.parasift.io.internal.read.ExportScan;
import org.parasift.io.internal.read.LabelledLines;
import org.parasift.io.internal.write.JsonArray;
import org.parasift.io.internal.write.PredictedRows;
import org.parasift.text.Article;
import org.parasift.train.corpus.MultiLabelCorpus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes a prediction for every paragraph. */
@Command(name = "classify", header = "Writes a prediction for every paragraph.", footer = """

                CSV output has one row per paragraph: article, index, start, end, label, probability, decision, text, reason. reason is empty if the decision follows from the probability and the thresholds. JSONL output has one line per record: the input fields, plus 'parasift' with id, status, paragraphs and the metadata that a web page declares. start and end are UTF-16 offsets into the text, with end exclusive; probability is that of the label. An unreadable record is reported with the decision or label ERROR, or the status error.

                A press export in HTML, Word or RTF adds the column title. If it is read from standard input or a pipe, its headline is written as extra rows instead. Headlines that match --keep or --drop, and fields that match --keep, also get extra rows. These rows follow the article's paragraphs, and their start equals their end.

                For one prediction per row instead of one per paragraph, use 'predict'.

                Examples:
                  parasift classify article.txt
                  cat article.txt | parasift classify -
                  parasift classify article.txt --to text -m model/parasift.psm
                  parasift classify articles.csv --segments
                  parasift classify texts.txt --from lines --to labels -o labels.txt
                  parasift classify crawl.warc.gz --to jsonl -o crawl.jsonl --resume""")
public final class ClassifyCommand extends ArticleCommand {
    @Option(
            names = "--to",
            paramLabel = "OUT-FORMAT", // not FORMAT: completion looks up values by this name
            description =
                    "csv, tsv, jsonl, json, text, or labels: one label per line (default: from the suffix of -o, otherwise csv).")
    private PredictionFormat to = PredictionFormat.CSV;

    @Option(
            names = "--csv-safe",
            description = "Also escape formulas in the cells that --rejects copies from a CSV or TSV file.")
    private boolean csvSafe;

    @Option(
            names = "--details",
            description = "Add a reason and the probabilities of all labels to each paragraph of JSON output.")
    private boolean details;

    @Option(
            names = "--segments",
            description =
                    "Write a prediction for every segment, which is a part of a line that 'clean' can remove on its"
                            + " own. The column segment numbers them within each line.")
    private boolean segments;

    private final SplitRows splitRows = new SplitRows();
    private final LongAdder doubtfulTopics = new LongAdder();

    @Override
    protected void run() throws IOException {
        check(!resume || output.toFile(), "--resume needs -o FILE");
        to = output.format(to, List.of(PredictionFormat.JSONL, PredictionFormat.JSON, PredictionFormat.TSV));
        boolean json = to == PredictionFormat.JSONL || to == PredictionFormat.JSON;
        input.readEmptyRows();
        check(!details || json, "--details requires --to jsonl or --to json");
        check(
                to != PredictionFormat.LABELS || !model.hasDropThreshold(),
                "--drop-threshold changes decisions, which --to labels does not write");
        Optional<MultiLabelClassifier> multiLabel = model.readMultiLabel(console);
        if (multiLabel.isPresent()) {
            classifyMultiLabel(multiLabel.get());
            EncoderMessages.warnIfTruncated(
                    console, MultiLabelModelImpl.of(multiLabel.get().model()).recipe());
            return;
        }
        load();
        String flags = (details ? " details" : "") + (csvSafe ? " safe" : "") + (segments ? " segments" : "");
        boolean hasExport = TitledPredictions.isTable(to) && ExportScan.anyIn(input.names(), input.readOptions());
        // A table from before the column reason cannot be resumed.
        String form = to + flags + (hasExport ? " titles" : "") + (TitledPredictions.isTable(to) ? " reasons" : "");
        output.runResumable(
                input,
                resume,
                () -> "classify " + form + " " + rules().describeRun(input),
                job -> classify(job, hasExport));
    }

    private void classify(Job job, boolean hasExport) throws IOException {
        RecordOutput out = job.out();
        boolean coloured = !output.toFile() && console.isColoured();
        TitledPredictions records =
                new TitledPredictions(new PredictionRecords(to, hasPhrases(), coloured, model.isCleaner()), hasExport);
        if (job.isAtStart()) {
            out.write(records.header(unit()));
        }
        boolean modelOnly = !hasPhrases()
                && rescue.isEmpty()
                && classifier.model().templates().isEmpty()
                && classifier.featureColumns().isEmpty();
        if (to == PredictionFormat.LABELS && input.isLines() && modelOnly && !segments) {
            sum(job.labelLines(input, classifier.model()));
            return;
        }

        JsonArray array = new JsonArray(to == PredictionFormat.JSON, job.isContinued());
        JobResult result = job.records(input)
                .checking(rescue)
                .checking(coverage)
                .run(document -> record(records, document), (document, record) -> {
                    splitRows.add(document);
                    out.write(array.next(record));
                });
        out.write(array.end());
        out.flush();
        sum(result);
        coverage.warn(console::complain);
        tellDoubtfulTopics();
        outcomes.tellLanguages(console);
        outcomes.tellUnchecked(console, classifier.model());
        splitRows.warn(console, classifier.model().labels());
    }

    /** Writes the labels of each paragraph. The other formats have room for only one label and its decision. */
    private void classifyMultiLabel(MultiLabelClassifier multiLabel) throws IOException {
        check(
                to == PredictionFormat.LABELS,
                model.shown() + " is a multi-label model; use 'parasift predict' or add --to labels");
        check(!hasRules(), "phrase rules and topic exemptions do not apply to a multi-label model");
        check(!segments, "--segments does not apply to a multi-label model");
        input.readFor(multiLabel.model().manifest());
        input.selectColumns();
        Supplier<String> settings = () -> "classify " + input.text() + " " + ModelFingerprint.of(multiLabel.model());
        output.runResumable(input, resume, settings, job -> {
            RecordOutput out = job.out();
            JobResult result = job.records(input)
                    .run(document -> labelLines(multiLabel, document), (document, lines) -> {
                        splitRows.add(document);
                        out.write(lines);
                    });
            out.flush();
            sum(result);
            splitRows.warn(console, multiLabel.labels());
        });
    }

    private static String labelLines(MultiLabelClassifier multiLabel, InputDocument document) {
        if (!(document instanceof InputDocument.Text text)) {
            return PredictionRecords.ERROR + "\n";
        }
        LabelledLines.requireText(text);
        Article article = LabelledLines.withoutLabels(text).article();
        if (article.paragraphs().isEmpty()) {
            return "\n";
        }
        return article.paragraphs().stream()
                .map(paragraph -> Article.of(article.id(), List.of(article.text(paragraph))))
                .map(paragraph -> multiLabel.predict(ArticleContext.of(paragraph)
                        .withColumns(() -> text.input().columns())))
                .map(prediction -> PredictedRows.line(prediction.labels(), MultiLabelCorpus.SEPARATOR))
                .collect(Collectors.joining());
    }

    private boolean hasRules() {
        return Stream.of(
                        "--keep",
                        "--drop",
                        "--keep-file",
                        "--drop-file",
                        "--keep-ids",
                        "--keep-articles-with",
                        "--drop-ids")
                .anyMatch(spec.commandLine().getParseResult()::hasMatchedOption);
    }

    private String record(TitledPredictions records, InputDocument document) {
        return switch (document) {
            case InputDocument.Text read -> classify(records, read);
            case InputDocument.Failed failure -> records.of(failure, unit());
        };
    }

    private String classify(TitledPredictions records, InputDocument.Text read) {
        if (to == PredictionFormat.LABELS) {
            LabelledLines.requireText(read);
        }
        InputDocument.Text text = LabelledLines.withoutLabels(read);
        CleanedArticle result = text.clean(cleaner);
        outcomes.count(result);
        if (result.verdicts().stream().anyMatch(ClassifyCommand::isReviewedForTopic)) {
            doubtfulTopics.increment();
        }
        return details
                ? new DetailedRecords(classifier.model().policy().dropLabel()).predictions(text, result, unit())
                : records.of(text, result, unit());
    }

    private static boolean isReviewedForTopic(Verdict verdict) {
        return verdict.decision() == Decision.REVIEW && verdict.basis() == Basis.SUBJECT;
    }

    /** The reason is easy to miss at the end of a long row. */
    private void tellDoubtfulTopics() {
        if (doubtfulTopics.sum() > 0 && TitledPredictions.isTable(to)) {
            console.say("review    " + NumberFormats.count(doubtfulTopics.sum(), "article")
                    + " may be off-topic, so even on-topic paragraphs are marked REVIEW (see the column reason)");
        }
    }

    private PredictionUnit unit() {
        return segments ? PredictionUnit.SEGMENT : PredictionUnit.PARAGRAPH;
    }
}
