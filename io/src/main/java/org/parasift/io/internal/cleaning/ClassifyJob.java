package org.parasift.io.internal.cleaning;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.job.Job;
import org.parasift.io.internal.job.JobInput;
import org.parasift.io.internal.job.JobResult;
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

/** Writes a prediction for every paragraph or segment of an input. */
public final class ClassifyJob {
    private final JobInput input;
    private final ArticleRules rules;
    private final Form form;
    private final PredictionUnit unit;
    private final boolean hasExport;

    /**
     * What is written.
     *
     * @param details whether JSON gets reasons and all probabilities
     * @param hasPhrases whether phrase rules apply
     * @param isCleaner whether the model is meant to remove text, and so has decisions to show
     */
    public record Form(
            PredictionFormat format,
            boolean details,
            boolean csvSafe,
            boolean segments,
            boolean hasPhrases,
            boolean isCleaner,
            boolean coloured) {}

    /** Plans a job. For a table, this looks for press exports in the input, which add a column. */
    public ClassifyJob(JobInput input, ArticleRules rules, Form form) throws IOException {
        this.input = input;
        this.rules = rules;
        this.form = form;
        this.unit = form.segments() ? PredictionUnit.SEGMENT : PredictionUnit.PARAGRAPH;
        this.hasExport =
                TitledPredictions.isTable(form.format()) && ExportScan.anyIn(input.names(), input.readOptions());
    }

    /** Returns whether the output is a table, which has the column {@code reason}. */
    public boolean isTable() {
        return TitledPredictions.isTable(form.format());
    }

    /** Describes everything that must match to resume the job. A table from before the column {@code reason} does not. */
    public String describe() {
        return "classify " + form.format() + (form.details() ? " details" : "") + (form.csvSafe() ? " safe" : "")
                + (form.segments() ? " segments" : "") + (hasExport ? " titles" : "") + (isTable() ? " reasons" : "")
                + " " + rules.describeRun(input);
    }

    /**
     * Writes the predictions. Neither listener sees plain lines that only get their labels.
     *
     * @param classified receives each article on a worker thread
     * @param written receives each record in input order
     */
    public JobResult run(Job job, Consumer<CleanedArticle> classified, Consumer<InputDocument> written)
            throws IOException {
        RecordOutput out = job.out();
        TitledPredictions records = new TitledPredictions(
                new PredictionRecords(form.format(), form.hasPhrases(), form.coloured(), form.isCleaner()), hasExport);
        if (job.isAtStart()) {
            out.write(records.header(unit));
        }
        if (form.format() == PredictionFormat.LABELS && input.isLines() && readsOnlyText()) {
            return job.labelLines(input, rules.classifier().model());
        }
        JsonArray array = new JsonArray(form.format() == PredictionFormat.JSON, job.isContinued());
        Function<InputDocument, String> work = document -> switch (document) {
            case InputDocument.Text text -> classify(text, records, classified);
            case InputDocument.Failed failure -> records.of(failure, unit);
        };
        JobResult result = job.records(input)
                .checking(rules.rescue())
                .checking(rules.coverage())
                .run(work, (document, record) -> {
                    written.accept(document);
                    out.write(array.next(record));
                });
        out.write(array.end());
        out.flush();
        return result;
    }

    private boolean readsOnlyText() {
        ParagraphClassifier classifier = rules.classifier();
        return !form.hasPhrases()
                && !form.segments()
                && rules.rescue().isEmpty()
                && classifier.model().templates().isEmpty()
                && classifier.featureColumns().isEmpty();
    }

    private String classify(InputDocument.Text read, TitledPredictions records, Consumer<CleanedArticle> classified) {
        if (form.format() == PredictionFormat.LABELS) {
            LabelledLines.requireText(read);
        }
        InputDocument.Text text = LabelledLines.withoutLabels(read);
        CleanedArticle result = text.clean(rules.cleaner());
        classified.accept(result);
        return form.details()
                ? new DetailedRecords(rules.classifier().model().policy().dropLabel()).predictions(text, result, unit)
                : records.of(text, result, unit);
    }

    /** Writes a line with the labels that a multi-label model gives each paragraph. The listener sees the records in input order. */
    public static JobResult runMultiLabel(
            Job job, JobInput input, MultiLabelClassifier classifier, String separator, Consumer<InputDocument> written)
            throws IOException {
        JobResult result = job.records(input)
                .run(document -> labelLines(classifier, document, separator), (document, lines) -> {
                    written.accept(document);
                    job.out().write(lines);
                });
        job.out().flush();
        return result;
    }

    private static String labelLines(MultiLabelClassifier multiLabel, InputDocument document, String separator) {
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
                .map(prediction -> PredictedRows.line(prediction.labels(), separator))
                .collect(Collectors.joining());
    }
}
