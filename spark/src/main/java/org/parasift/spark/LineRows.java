package org.parasift.spark;

import java.util.Iterator;
import org.apache.spark.api.java.function.FlatMapFunction;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Row;
import org.parasift.io.document.Document;

/** The lines of the articles of a slice, with the columns of {@link SiteLines}. */
final class LineRows implements FlatMapFunction<Slice, Row> {
    private static final long serialVersionUID = 1;

    private final SliceReader reader;
    private final Broadcast<SharedModel> model;

    LineRows(SliceReader reader, Broadcast<SharedModel> model) {
        this.reader = reader;
        this.model = model;
    }

    @Override
    public Iterator<Row> call(Slice slice) {
        return new SiteLines<Document>(
                reader.records(slice), model.value().classifier().model()) {
            @Override
            void read(Document document) {
                if (document instanceof Document.Text text) {
                    add(text.site(), text.article());
                }
            }
        };
    }
}
