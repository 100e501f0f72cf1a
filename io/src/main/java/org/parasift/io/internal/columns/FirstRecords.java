package org.parasift.io.internal.columns;

import java.io.IOException;
import java.util.Map;
import org.parasift.io.internal.data.DataReader;
import org.parasift.io.internal.data.DataRecord;
import org.parasift.io.internal.data.Field;

/**
 * What a reader finds in the first records of a file when it goes by names alone. Most files need no closer look.
 *
 * @param hasTexts whether the records have texts of several words
 * @param hasLabels whether any has a label
 * @param isPlain whether the first record has one, the names are exact, and any labels recur or have no rival
 */
record FirstRecords(boolean hasTexts, boolean hasLabels, boolean isPlain) {
    private static final int RECORDS = 50;
    private static final FirstRecords UNREADABLE = new FirstRecords(false, false, false);

    static FirstRecords of(TableSource file, Map<Field, String> columns) {
        boolean labelled = columns.containsKey(Field.LABEL);
        return (labelled ? file : file.head())
                .read(columns, reader -> read(reader, labelled))
                .orElse(UNREADABLE);
    }

    private static FirstRecords read(DataReader reader, boolean labelled) throws IOException {
        ColumnProfile texts = new ColumnProfile("");
        ColumnProfile labels = new ColumnProfile("");
        // A table of only these two columns leaves no choice, and among thousands of labels none recurs so soon.
        boolean hasOtherColumns =
                reader.header().map(header -> header.names().size() > 2).orElse(true);
        for (int i = 0; i < RECORDS; i++) {
            DataRecord record = ColumnSurvey.next(reader);
            if (record == null) {
                break;
            }
            texts.add(record.text(Field.TEXT));
            labels.add(record.text(Field.LABEL));
            boolean allFilled = texts.filled() == i + 1;
            boolean isOnlyChoice = !hasOtherColumns && labels.filled() == RECORDS;
            if (allFilled && texts.isProse() && (!labelled || labels.isCategorical() || isOnlyChoice)) {
                return new FirstRecords(true, labelled, reader.notices().lines().isEmpty());
            }
        }
        return new FirstRecords(texts.isProse(), labels.filled() > 0, false);
    }
}
