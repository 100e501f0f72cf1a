package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.internal.cleaning.ClassifyJob;
import org.parasift.io.internal.job.ModelFingerprint;
import org.parasift.io.internal.numerals.NumberFormats;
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
        boolean coloured = !output.toFile() && console.isColoured();
        ClassifyJob predictions = new ClassifyJob(
                input,
                rules(),
                new ClassifyJob.Form(to, details, csvSafe, segments, hasPhrases(), model.isCleaner(), coloured));
        output.runResumable(input, resume, predictions::describe, job -> {
            sum(predictions.run(job, this::count, splitRows::add));
            coverage.warn(console::complain);
            if (predictions.isTable()) {
                tellDoubtfulTopics();
            }
            outcomes.tellLanguages(console);
            outcomes.tellUnchecked(console, classifier.model());
            splitRows.warn(console, classifier.model().labels());
        });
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
            sum(ClassifyJob.runMultiLabel(job, input, multiLabel, MultiLabelCorpus.SEPARATOR, splitRows::add));
            splitRows.warn(console, multiLabel.labels());
        });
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

    private void count(CleanedArticle article) {
        outcomes.count(article);
        if (article.verdicts().stream().anyMatch(ClassifyCommand::isReviewedForTopic)) {
            doubtfulTopics.increment();
        }
    }

    private static boolean isReviewedForTopic(Verdict verdict) {
        return verdict.decision() == Decision.REVIEW && verdict.basis() == Basis.SUBJECT;
    }

    /** The reason is easy to miss at the end of a long row. */
    private void tellDoubtfulTopics() {
        if (doubtfulTopics.sum() > 0) {
            console.say("review    " + NumberFormats.count(doubtfulTopics.sum(), "article")
                    + " may be off-topic, so even on-topic paragraphs are marked REVIEW (see the column reason)");
        }
    }
}
