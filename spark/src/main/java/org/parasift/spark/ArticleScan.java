package org.parasift.spark;

import java.io.Serializable;
import java.util.Iterator;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.StructType;
import org.parasift.io.internal.document.InputDocument;

/** Reads the articles of a whole corpus, in any format, and derives rows from them. */
interface ArticleScan {
    /** Returns the rows that a mapper derives. The corpus is read whenever they are computed. */
    Dataset<Row> map(StructType schema, Mapper mapper);

    /** Converts the articles of one task to rows, on an executor. */
    interface Mapper extends Serializable {
        Stream<Row> rows(Stream<InputDocument.Text> articles);

        /** Skips failed records, which are reported when the corpus is classified. */
        default Iterator<Row> rowsOfRecords(Stream<InputDocument> records) {
            return rows(records.filter(InputDocument.Text.class::isInstance).map(InputDocument.Text.class::cast))
                    .iterator();
        }
    }
}
