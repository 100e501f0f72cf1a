package org.parasift.io.internal.predictions;

import org.parasift.classify.CleanedArticle;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.internal.document.InputDocument;

/**
 * Formats predictions as {@link PredictionRecords} does, and adds the column {@code title} to a table that has a press
 * export in HTML, Word or RTF. An export in a pipe is not known when the header is written, so its headlines may
 * become rows instead. Immutable.
 */
public final class TitledPredictions {
    private final PredictionRecords records;
    private final PredictionTable table;

    /** Creates a formatter; {@code hasExport} is whether the input is known to have such an export. */
    public TitledPredictions(PredictionRecords records, boolean hasExport) {
        this.records = records;
        this.table = records.table(hasExport && isTable(records.format()));
    }

    /** Returns whether a format has a header and columns. */
    public static boolean isTable(PredictionFormat format) {
        return format == PredictionFormat.CSV || format == PredictionFormat.TSV;
    }

    /** Returns the header line, or an empty string if the format has none. */
    public String header(PredictionUnit unit) {
        return table.titles() ? table.header(unit) : records.header(unit);
    }

    /** Formats the predictions for an article. */
    public String of(InputDocument.Text text, CleanedArticle result, PredictionUnit unit) {
        return table.titles() ? table.rows(text, result, unit) : records.of(text, result, unit);
    }

    /** Formats a record that could not be read. */
    public String of(InputDocument.Failed failure, PredictionUnit unit) {
        return table.titles() ? table.row(failure, unit) : records.of(failure, unit);
    }
}
