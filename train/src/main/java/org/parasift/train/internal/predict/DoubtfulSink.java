package org.parasift.train.internal.predict;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.job.RecordSink;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.read.LabelledLines;
import org.parasift.io.internal.read.RowInContext;
import org.parasift.io.internal.write.PredictedRows;
import org.parasift.io.internal.write.PredictedRows.Predicted;
import org.parasift.train.internal.doubt.DoubtfulRows;
import org.parasift.train.internal.doubt.Margin;

/** Collects the most doubtful rows of a run, and writes them at its end. */
final class DoubtfulSink implements RecordSink<Optional<DoubtfulSink.Scored>> {
    private final TextPredictor predictor;
    private final Margin margin;
    private final DoubtfulRows<Predicted> selection;
    private final ArticlePredictions inContext = new ArticlePredictions();
    private final PredictedRows rows;
    private final RecordOutput out;
    private final Consumer<InputDocument.Text> observer;

    /** A prediction and its margin. */
    record Scored(PredictedRows.Result result, double margin) {}

    /** Creates a sink for so many rows. The observer sees every text of the input, in order. */
    DoubtfulSink(
            TextPredictor predictor,
            int count,
            PredictedRows rows,
            RecordOutput out,
            Consumer<InputDocument.Text> observer) {
        this.predictor = predictor;
        this.margin = predictor.margin();
        this.selection = new DoubtfulRows<>(predictor.manifest(), predictor.featureColumns(), count);
        this.rows = rows;
        this.out = out;
        this.observer = observer;
    }

    /** Predicts on a worker thread. Returns empty for a record that is blank or cannot be read. */
    Optional<Scored> score(InputDocument document) {
        if (!(document instanceof InputDocument.Text text)
                || text.article().paragraphs().isEmpty()) {
            return Optional.empty();
        }
        PredictedRows.Result result = predictor.predict(LabelledLines.withoutLabels(text), inContext);
        return result.equals(PredictedRows.Result.NONE)
                ? Optional.empty()
                : Optional.of(new Scored(result, margin.of(result.labels(), result.probability())));
    }

    @Override
    public void write(InputDocument document, Optional<Scored> scored) {
        if (document instanceof InputDocument.Text text) {
            observer.accept(text);
            scored.ifPresent(own -> offer(text, own));
        }
    }

    private void offer(InputDocument.Text text, Scored scored) {
        RowInContext.of(text)
                .ifPresentOrElse(
                        row -> selection.offer(
                                new Predicted(row.row(), scored.result()),
                                row.article().input(),
                                row.paragraph(),
                                scored.margin()),
                        () -> selection.offer(
                                new Predicted(text, scored.result()),
                                LabelledLines.withoutLabels(text).input(),
                                scored.margin()));
    }

    @Override
    public void end(InputDocuments documents) throws IOException {
        for (String part : rows.selection(selection.rows(), documents.header())) {
            out.write(part);
        }
    }

    /** Returns whether the input had as many rows to select as were wanted. */
    boolean isFull() {
        return selection.isFull();
    }

    /** Returns the number of rows that have been selected. */
    int size() {
        return selection.rows().size();
    }
}
