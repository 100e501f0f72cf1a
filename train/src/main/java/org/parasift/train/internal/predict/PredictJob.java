package org.parasift.train.internal.predict;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.job.DocumentRun;
import org.parasift.io.internal.job.InputReadings;
import org.parasift.io.internal.job.Job;
import org.parasift.io.internal.job.JobInput;
import org.parasift.io.internal.job.JobResult;
import org.parasift.io.internal.job.RecordSink;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.read.LabelledLines;
import org.parasift.io.internal.read.RowInContext;
import org.parasift.io.internal.write.OutputTarget;
import org.parasift.io.internal.write.PredictedRows;

/** Writes exactly one prediction for every record of an input, or only the most doubtful ones. */
public final class PredictJob {
    private final JobInput input;
    private final TextPredictor predictor;
    private final PredictedRows.Options options;
    private final Consumer<InputDocument.Text> observer;
    private final ArticlePredictions inContext = new ArticlePredictions();

    /** Plans a job. The observer sees the texts in input order, unless they are plain lines that only get their labels. */
    public PredictJob(
            JobInput input,
            TextPredictor predictor,
            PredictedRows.Options options,
            Consumer<InputDocument.Text> observer) {
        this.input = input;
        this.predictor = predictor;
        this.options = options;
        this.observer = observer;
    }

    /** Describes everything that must match to resume {@link #writeAll}. */
    public String describe(OutputTarget target) {
        return String.join(
                " ",
                "predict " + target.name(),
                input.text(),
                predictor.fingerprint(),
                options.separator(),
                options.allProbabilities() + " " + options.csvSafe());
    }

    /** Writes every record. */
    public JobResult writeAll(Job job, OutputTarget target) throws IOException {
        if (options.form() == PredictedRows.Form.LABELS && readsOnlyLines()) {
            return job.labelLines(input, text -> PredictedRows.line(predictor.labelsOf(text), options.separator()));
        }
        PredictedRows rows = new PredictedRows(options, target);
        JobResult result = records(job, rows).run(document -> predict(document, rows), new RowSink(job, rows));
        job.out().flush();
        return result;
    }

    /** Writes so many rows that are most worth labelling, the most doubtful first. */
    public JobResult writeMostDoubtful(Job job, int count) throws IOException {
        PredictedRows rows = PredictedRows.ofSelection(options);
        DoubtfulSink sink = new DoubtfulSink(predictor, count, rows, job.out(), observer);
        JobResult result = records(job, rows).run(sink::score, sink);
        if (!result.isSuccess() && sink.size() == 0 && job.files() != null) {
            job.keepExisting();
        } else if (!sink.isFull()) {
            input.context()
                    .complain("selected only " + NumberFormats.count(sink.size(), "row")
                            + "; the input has no other distinct texts that the model was not trained on");
        }
        job.out().flush();
        return result;
    }

    /** Returns whether the input is files of lines, and the model is quick and reads nothing but their text. */
    private boolean readsOnlyLines() {
        return input.isLines()
                && input.names().stream().map(Path::of).noneMatch(Files::isDirectory)
                && !predictor.usesContext()
                && !predictor.usesSite()
                && predictor.featureColumns().isEmpty()
                && predictor.recipe().encoder().isEmpty();
    }

    private DocumentRun records(Job job, PredictedRows rows) throws IOException {
        if (rows.isTable()) {
            InputReadings.streaming(input).scanColumns(rows::expect);
        }
        return job.records(input).withSlowRecords(predictor.recipe().encoder().isPresent());
    }

    /** Predicts on a worker thread. */
    private Supplier<String> predict(InputDocument document, PredictedRows rows) {
        if (options.form() == PredictedRows.Form.LABELS && document instanceof InputDocument.Text text) {
            LabelledLines.requireText(text);
        }
        return switch (ownRow(document)) {
            case InputDocument.Failed failure -> rows.prepare(failure);
            case InputDocument.Text row -> rows.prepare(row, result((InputDocument.Text) document));
        };
    }

    /** Returns a record without the article that is its context. */
    private static InputDocument ownRow(InputDocument document) {
        return switch (document) {
            case InputDocument.Failed failure -> RowInContext.ownRow(failure);
            case InputDocument.Text text ->
                RowInContext.of(text).map(RowInContext::row).orElse(text);
        };
    }

    private PredictedRows.Result result(InputDocument.Text text) {
        if (text.article().paragraphs().isEmpty()) {
            return options.allProbabilities() ? predictor.ofBlank(text) : PredictedRows.Result.NONE;
        }
        return predictor.predict(LabelledLines.withoutLabels(text), inContext);
    }

    private final class RowSink implements RecordSink<Supplier<String>> {
        private final Job job;
        private final PredictedRows rows;

        RowSink(Job job, PredictedRows rows) {
            this.job = job;
            this.rows = rows;
        }

        @Override
        public void write(InputDocument document, Supplier<String> record) throws IOException {
            if (document instanceof InputDocument.Text text) {
                observer.accept(text);
            }
            job.out().write(record.get());
        }

        @Override
        public void skip(InputDocument document) throws IOException {
            rows.skip(ownRow(document), () -> result((InputDocument.Text) document));
            job.requireHeader(rows.headerLine());
        }

        @Override
        public void end(InputDocuments documents) throws IOException {
            documents
                    .header()
                    .flatMap(rows::staleColumn)
                    .ifPresent(column -> input.context()
                            .complain("columns such as " + Quoting.quote(column)
                                    + " are from an earlier run and unchanged"));
            job.out().write(rows.end(documents.header(), documents.blank()));
            rows.correct(documents.notices());
        }
    }
}
