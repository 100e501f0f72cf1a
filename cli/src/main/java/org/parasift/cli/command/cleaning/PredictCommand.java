package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.command.options.JobCommand;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.common.ShellWords;
import org.parasift.cli.common.options.ModelOption;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.job.JobResult;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.write.OutputTarget;
import org.parasift.io.internal.write.PredictedRows;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.data.TrainingColumns;
import org.parasift.train.internal.predict.PredictJob;
import org.parasift.train.internal.predict.TextPredictor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes exactly one prediction for every record, or only the most doubtful ones. */
@Command(
        name = "predict",
        header = "Adds a predicted label to every row.",
        description =
                "Classifies each text as a whole, and writes one row per input row, in the same order. Use it with a"
                        + " model that 'train' made from your own labels. Rows that are paragraphs of articles are"
                        + " classified in their context, as in 'evaluate'.",
        footer = """

                Tables keep their columns and get parasift_label and parasift_probability. JSON keeps its fields and gets \
                the field 'parasift'. A multi-label model lists a text's labels with the most probable first. A blank \
                text gets no label. A record that cannot be \
                read keeps its place, with the label ERROR or the status error.

                Examples:
                  parasift predict texts.csv -m topics.psm -o predicted.csv
                  parasift predict texts.csv -m topics.psm --all-probabilities -o scores.jsonl
                  parasift predict texts.csv -m topics.psm --most-doubtful 100 -o next.csv
                  parasift predict texts.txt --from lines -m topics.psm --to labels""")
public final class PredictCommand extends JobCommand {

    @Mixin
    private final ModelOption model = new ModelOption();

    @Mixin
    private final SingleOutputOption output = new SingleOutputOption();

    @Option(
            names = "--to",
            paramLabel = "ROW-FORMAT", // not FORMAT: completion looks up values by this name
            description = "csv, tsv, jsonl, json, or labels: one line per row (default: from the suffix of -o,"
                    + " otherwise the format of a table or of JSON, and csv for other input).")
    private PredictedRows.Form to = PredictedRows.Form.CSV;

    @Option(names = "--all-probabilities", description = "Also write the probability of every label.")
    private boolean allProbabilities;

    @Option(
            names = "--most-doubtful",
            paramLabel = "N",
            converter = OptionValues.Count.class,
            description = "Write only the N rows that are most worth labelling next, the most doubtful first. Blank and"
                    + " repeated texts are skipped, as are those that the model was trained on.")
    private @Nullable Integer mostDoubtful;

    @Option(
            names = "--label-separator",
            paramLabel = "TEXT",
            converter = OptionValues.Separator.class,
            description = "Joins the labels of a text for a multi-label model (default: ;).")
    private String separator = MultiLabelCorpus.SEPARATOR;

    @Option(
            names = "--csv-safe",
            description = "Also escape formulas in the cells that are copied from a CSV or TSV file.")
    private boolean csvSafe;

    @Option(names = "--resume", description = "Continue an interrupted run without losing or repeating a record.")
    private boolean resume;

    /** A text with more characters is probably an article, even without line breaks. */
    private static final int LONGEST_PARAGRAPH = 1000;

    private static final List<PredictedRows.Form> FORMATS_BY_SUFFIX =
            List.of(PredictedRows.Form.CSV, PredictedRows.Form.TSV, PredictedRows.Form.JSONL, PredictedRows.Form.JSON);

    private final Notices notices = new Notices();

    /** The number of rows that were classified without an article around them. Plain text has no columns to name one. */
    private long separateTexts;

    /** Whether a text that was classified as one paragraph looks like an article. */
    private boolean hasArticles;

    /** Returns a shell command that labels a sample sentence with a model. It needs no input file. */
    public static String example(Path model) {
        return "echo 'Sign up for our newsletter' | "
                + ShellWords.line(Launcher.current().words()) + " "
                + ShellWords.line(List.of("predict", "-", "-m", model.toString()));
    }

    @Override
    protected void run() throws IOException {
        Optional<PredictedRows.Form> named = output.namedFormat(to, FORMATS_BY_SUFFIX);
        check(!resume || output.toFile(), "--resume requires -o FILE");
        check(
                !allProbabilities || to != PredictedRows.Form.LABELS,
                "--all-probabilities cannot be combined with --to labels");
        if (mostDoubtful != null) {
            check(mostDoubtful > 0, "--most-doubtful 0 selects no row (expected 1 or more)");
            check(to != PredictedRows.Form.LABELS, "--most-doubtful cannot be combined with --to labels");
            refuse("--resume", "cannot be combined with --most-doubtful, which writes its rows at the end");
        }
        refuse("--templates", "applies to the lines of articles; use clean or classify");
        refuse("--drop-threshold", "does not change the label that predict writes; use clean or classify");
        input.readWholeRecords();
        TextPredictor predictor = predictor();
        check(
                predictor.usesContext()
                        || !inputOptions.joined()
                        || inputOptions.article().isEmpty(),
                "this model treats every row as a separate text; omit --article-column and --paragraph-column");
        input.selectColumns(TrainingColumns.in(predictor.manifest()));
        if (predictor.usesContext()) {
            input.readContext();
        }
        to = named.isPresent() ? named.get() : DefaultFormat.ofPredict(input.ownFormats());
        OutputTarget target = new OutputTarget(to.format(), output.choice(named), input.scope());
        input.readFor(target);
        PredictedRows.Options options = new PredictedRows.Options(
                to, predictor.labels(), predictor.isMultiLabel(), separator, allProbabilities, csvSafe);
        PredictJob predictions = new PredictJob(input, predictor, options, this::note);
        Integer count = mostDoubtful;
        if (count == null) {
            output.runResumable(
                    input,
                    resume,
                    () -> predictions.describe(target),
                    job -> report(predictions.writeAll(job, target), predictor));
        } else { // a selection has nothing to resume
            output.run(input, job -> report(predictions.writeMostDoubtful(job, count), predictor));
        }
    }

    private TextPredictor predictor() throws IOException {
        Optional<MultiLabelClassifier> multiLabel = model.readMultiLabel(console);
        return multiLabel.isPresent()
                ? new TextPredictor.MultiLabel(multiLabel.get())
                : new TextPredictor.SingleLabel(ParagraphClassifier.of(model.read(console)));
    }

    private void report(JobResult result, TextPredictor predictor) {
        console.tell(notices, 0);
        warnAboutContext(predictor);
        EncoderMessages.warnIfTruncated(console, predictor.recipe());
        sum(result);
    }

    /** Warns if a model that was trained on the paragraphs of articles got separate texts. */
    private void warnAboutContext(TextPredictor predictor) {
        String trainingRows = predictor.manifest().get("data.rows");
        boolean trainedOnTexts =
                trainingRows != null && trainingRows.equals(predictor.manifest().get("data.articles"));
        if (trainedOnTexts || !predictor.usesContext()) {
            return;
        }
        if (separateTexts > 0) {
            console.complain("the input names no article for " + NumberFormats.count(separateTexts, "text")
                    + ", so the model had no context (see --article-column)");
        }
        if (hasArticles && predictor.findsBoilerplate()) {
            console.complain("predict scores each text as one paragraph; to find the boilerplate in articles, use clean"
                    + " or classify" + (model.isBuiltIn() ? ", and to use your own model, add -m" : ""));
        }
    }

    /** Collects the warnings about a text. */
    private void note(InputDocument.Text text) {
        String file = InputFiles.shown(text.origin().file());
        if (text.article().paragraphs().isEmpty()) {
            notices.add("a blank text, so there is nothing to classify", file + " (id " + text.id() + ")");
        } else if (text.origin().paragraphs().isEmpty()) {
            Format format = text.origin().format();
            if (format != Format.TEXT && format != Format.LINES) {
                separateTexts++;
            }
            String content = text.article().text();
            hasArticles = hasArticles
                    || content.length() > LONGEST_PARAGRAPH
                    || content.strip().contains("\n");
        }
        boolean guessedText = inputOptions.from().isEmpty() && text.origin().format() == Format.TEXT;
        if (guessedText && text.article().text().contains("\n")) {
            notices.add(
                    "the whole file is one text; for one text per line, add --from lines, and for a table without a header, --text-column with a number",
                    file);
        }
    }
}
