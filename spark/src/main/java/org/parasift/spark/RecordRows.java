package org.parasift.spark;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import org.apache.spark.api.java.function.FlatMapFunction;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.util.CollectionAccumulator;
import org.jspecify.annotations.Nullable;
import org.parasift.io.Documents;
import org.parasift.io.document.Document;
import org.parasift.io.internal.write.JsonRecords;
import org.parasift.train.io.JsonObject;
import org.parasift.train.io.TableRow;

/** Converts each record of a slice to a row: its id, text, other members as JSON, and predictions. */
final class RecordRows implements FlatMapFunction<Slice, Row> {
    private static final long serialVersionUID = 1;

    /** The columns of a row. */
    static final StructType COLUMNS = columns();

    private final SliceReader reader;
    private final Broadcast<SharedModel> model;
    private final CollectionAccumulator<TaskReport> reports;

    RecordRows(SliceReader reader, Broadcast<SharedModel> model, CollectionAccumulator<TaskReport> reports) {
        this.reader = reader;
        this.model = model;
        this.reports = reports;
    }

    private static StructType columns() {
        StructType columns = new StructType()
                .add("id", DataTypes.StringType)
                .add("text", DataTypes.StringType)
                .add("members", DataTypes.StringType);
        for (var column : RowClassifier.COLUMNS.fields()) {
            columns = columns.add(column);
        }
        return columns;
    }

    @Override
    public Iterator<Row> call(Slice slice) {
        Documents documents = reader.records(slice);
        return new ClassifiedRows<Document>(documents, model, reports) {
            @Override
            Document document(Document record) {
                return record;
            }

            @Override
            Object[] others(Document record, Document document) {
                return new Object[] {members(document)};
            }

            @Override
            void end() {
                report.notices.addAll(documents.notices());
                report.replaced += documents.replaced();
            }
        };
    }

    /** Returns a record's JSON object, or null. For a failed record, it is recovered from the bytes if possible. */
    static @Nullable String members(Document document) {
        if (document instanceof Document.Text text) {
            Document.Origin origin = text.origin();
            return origin.rows().size() == 1 && origin.paragraphs().isEmpty()
                    ? JsonRecords.of(origin.rows().get(0))
                    : origin.json().map(RecordRows::strict).orElse(null);
        }
        List<TableRow> rows = ((Document.Failed) document).rows();
        if (rows.size() == 1) {
            return JsonRecords.of(rows.get(0));
        }
        String source = ((Document.Failed) document).source();
        String line = new String(Base64.getDecoder().decode(source), StandardCharsets.UTF_8).strip();
        return line.startsWith("{") ? line : null;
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
