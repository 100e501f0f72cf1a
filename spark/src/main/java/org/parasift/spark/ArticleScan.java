package org.parasift.spark;

import java.io.Serializable;
import java.util.Iterator;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.StructType;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.ids.IdQualifier;

/** Reads the articles of a whole corpus, in any format, and derives rows from them. */
interface ArticleScan {
    /** Returns the rows that a mapper derives. The corpus is read whenever they are computed. */
    Dataset<Row> mapRecords(StructType schema, RecordMapper mapper);

    /** Does the same without the failed records. */
    default Dataset<Row> map(StructType schema, Mapper mapper) {
        return mapRecords(schema, mapper);
    }

    /** Converts the records of one task to rows, on an executor. */
    interface RecordMapper extends Serializable {
        Iterator<Row> rowsOfRecords(Stream<InputDocument> records);

        /** Selects the records that arrive with a qualified id. */
        default IdQualifier qualifier() {
            return IdQualifier.NONE;
        }
    }

    /** Converts only the articles. */
    interface Mapper extends RecordMapper {
        Stream<Row> rows(Stream<InputDocument.Text> articles);

        /** Skips failed records, which are reported when the corpus is classified. */
        @Override
        default Iterator<Row> rowsOfRecords(Stream<InputDocument> records) {
            return rows(records.filter(InputDocument.Text.class::isInstance).map(InputDocument.Text.class::cast))
                    .iterator();
        }
    }
}
