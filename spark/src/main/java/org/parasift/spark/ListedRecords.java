package org.parasift.spark;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.ids.IdQualifier;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.write.Rescue;

/**
 * Finds the records that {@code --keep-ids} and {@code --drop-ids} name, before any is classified. A task sees only a part of
 * the corpus, so it cannot tell whether other records have an id too.
 */
final class ListedRecords implements ArticleScan.RecordMapper {
    private static final long serialVersionUID = 1;

    /** A listed id, and the id that names only one of its records. */
    private static final StructType MATCHES =
            new StructType().add("listed", DataTypes.StringType).add("unique", DataTypes.StringType);

    private final Broadcast<SharedModel> model;

    /** A listed id, with the number of its records and the unique ids of two of them. */
    record Match(String id, long records, String first, String last) {}

    private ListedRecords(Broadcast<SharedModel> model) {
        this.model = model;
    }

    /** Reads the corpus, and returns the listed ids that it has, sorted. */
    static List<Match> find(ArticleScan corpus, Broadcast<SharedModel> model) {
        return corpus
                .mapRecords(MATCHES, new ListedRecords(model))
                .groupBy("listed")
                .agg(functions.count("unique"), functions.min("unique"), functions.max("unique"))
                .orderBy("listed")
                .collectAsList()
                .stream()
                .map(row -> new Match(row.getString(0), row.getLong(1), row.getString(2), row.getString(3)))
                .toList();
    }

    /** Refuses an id to drop that several records have, because all but the one that was meant would be lost. */
    static void requireOneRecordPerDrop(List<Match> matches, Rescue rescue) throws IOException {
        List<Match> shared = matches.stream()
                .filter(match -> match.records > 1 && rescue.drops(match.id))
                .toList();
        if (shared.isEmpty()) {
            return;
        }
        Match first = shared.getFirst();
        List<String> others = shared.stream().skip(1).map(Match::id).toList();
        List<String> examples = Stream.of(first.first, first.last)
                .filter(id -> !id.equals(first.id))
                .toList();
        throw new IOException("--drop-ids: " + NumberFormats.count(first.records, "record") + " have the id "
                + Quoting.quote(first.id) + " (expected an id that names one record"
                + (examples.isEmpty() ? "" : ", such as " + Rescue.quoteFirst(examples)) + ")"
                + (others.isEmpty()
                        ? ""
                        : "; the same holds for " + NumberFormats.count(others.size(), "other id") + ": "
                                + Rescue.quoteFirst(others))
                + "; nothing was written");
    }

    /** Also qualifies each record that its own id would drop, so that a refusal can say what to list instead. */
    @Override
    public IdQualifier qualifier() {
        Rescue rescue = model.value().rescue();
        return IdQualifier.selecting(id -> rescue.names(id) || rescue.drops(id.own()));
    }

    @Override
    public Iterator<Row> rowsOfRecords(Stream<InputDocument> records) {
        Rescue rescue = model.value().rescue();
        return records.flatMap(record -> Stream.of(record.ownId(), record.id())
                        .distinct()
                        .filter(rescue::lists)
                        .map(listed -> RowFactory.create(listed, record.id())))
                .iterator();
    }
}
