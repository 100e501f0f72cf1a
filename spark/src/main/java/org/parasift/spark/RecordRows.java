package org.parasift.spark;

import java.util.List;
import java.util.Objects;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.function.FlatMapFunction;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.util.CollectionAccumulator;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.write.JsonRecords;

/** Converts the records of slices to rows: their id, text, other members as JSON, and predictions. */
final class RecordRows {
    /** The columns of a row. */
    static final StructType COLUMNS = RowClassifier.besides(new StructType().add("members", DataTypes.StringType));

    private RecordRows() {}

    static FlatMapFunction<Slice, Row> classified(
            SliceReader reader, Broadcast<SharedModel> model, CollectionAccumulator<TaskReport> reports) {
        return slice -> {
            InputDocuments documents =
                    reader.records(slice).qualifyingIds(model.value().rescue().qualifier(), _ -> false);
            ClassifiedRows rows = new ClassifiedRows(model, reports);
            return rows.of(documents, document -> rows.row(document, new Object[] {members(document)}), () -> {
                rows.report.notices.addAll(documents.notices());
                rows.report.replaced += documents.replaced();
            });
        };
    }

    /** Yields the rows that a mapper derives from a slice's records. */
    static FlatMapFunction<Slice, Row> mapped(SliceReader reader, ArticleScan.RecordMapper mapper) {
        return slice -> mapper.rowsOfRecords(
                SliceReader.stream(reader.records(slice).qualifyingIds(mapper.qualifier(), _ -> false)));
    }

    /** Returns the JSON objects for schema inference. A table yields only its first row, since all values are strings. */
    static JavaRDD<String> objects(JavaRDD<Slice> slices, SliceReader reader) {
        return slices.flatMap(slice -> slice.files().stream().map(slice::only).iterator())
                .flatMap(file -> {
                    InputDocuments documents = reader.records(file);
                    return SliceReader.stream(documents)
                            .map(document -> {
                                if (document instanceof InputDocument.Text text
                                        && !List.of(Format.JSONL, Format.XLSX, Format.PARQUET, Format.XML)
                                                .contains(text.origin().format())) {
                                    SliceReader.close(documents);
                                }
                                return members(document);
                            })
                            .filter(Objects::nonNull)
                            .iterator();
                });
    }

    /** Returns a record's fields as a JSON object, or null if it has none. */
    private static @Nullable String members(InputDocument document) {
        Origin origin = document.origin();
        if (!origin.paragraphs().isEmpty()) {
            return JsonRecords.ofParagraphs(origin.records());
        }
        return origin.row()
                .map(JsonRecords::of)
                .or(() -> origin.json().map(json -> json.withKey(strict(json))))
                .orElse(null);
    }

    /** Removes trailing commas, which Parasift's parser accepts and Spark's does not. */
    private static String strict(JsonObject object) {
        String line = object.line();
        for (int at = line.indexOf(','); at >= 0; at = line.indexOf(',', at + 1)) {
            int next = at + 1;
            while (next < line.length() && line.charAt(next) <= ' ') {
                next++;
            }
            if (next < line.length() && (line.charAt(next) == '}' || line.charAt(next) == ']')) {
                return object.tree().toString();
            }
        }
        return line;
    }
}
