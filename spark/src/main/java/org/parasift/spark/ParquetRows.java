package org.parasift.spark;

import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.spark.api.java.function.MapPartitionsFunction;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.util.CollectionAccumulator;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.document.ReadOptions;
import org.parasift.train.io.Field;
import org.parasift.train.io.Notices;
import org.parasift.train.io.RecordOptions;
import org.parasift.train.io.TableRow;
import org.parasift.train.io.WrittenText;
import scala.collection.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Classifies rows that Spark has read, each as a separate text. Columns and values are interpreted as in a table; an array of
 * strings is a text with one paragraph per element.
 */
final class ParquetRows implements Serializable {
    private static final long serialVersionUID = 1;
    private static final int ABSENT = -1;

    private final ReadOptions options;
    private final StructType columns;
    private final StructType types;
    private final String[] names;
    private final int text;
    private final int id;
    /** The columns that pass through unchanged. */
    private final int[] others;

    private final StructType result;

    /**
     * Prepares for rows with these columns, followed by the file and the zero-based row number.
     *
     * @param columns the columns with their output types
     * @param types the same columns with their types in the files
     * @throws org.parasift.train.io.MalformedDataException if there is no text column
     */
    ParquetRows(StructType columns, StructType types, ReadOptions options) {
        this.options = options;
        this.columns = columns;
        this.types = types;
        this.names = columns.fieldNames();
        Map<Field, Integer> found = recordOptions().fields().findNeeded(List.of(names));
        this.text = found.getOrDefault(Field.TEXT, ABSENT);
        this.id = found.getOrDefault(Field.ID, ABSENT);
        this.others = IntStream.range(0, names.length)
                .filter(i -> !RowClassifier.replaces(options, names[i]))
                .toArray();
        StructField[] kept =
                IntStream.of(others).mapToObj(i -> columns.fields()[i]).toArray(StructField[]::new);
        this.result = RowClassifier.besides(new StructType(kept));
    }

    private RecordOptions recordOptions() {
        return options.ofRecords("Parquet", true);
    }

    /** Returns the output schema. */
    StructType result() {
        return result;
    }

    /** Returns the rows with their predictions. */
    Dataset<Row> classified(
            Dataset<Row> table, Broadcast<SharedModel> model, CollectionAccumulator<TaskReport> reports) {
        MapPartitionsFunction<Row, Row> classify = rows -> {
            ClassifiedRows output = new ClassifiedRows(model, reports);
            WrittenText texts = new WrittenText(recordOptions(), output.report.notices);
            return output.of(rows, row -> output.row(document(row, texts), others(row)), () -> {});
        };
        return table.mapPartitions(classify, Encoders.row(result));
    }

    /** Returns the rows that a mapper derives from the articles. */
    Dataset<Row> mapped(Dataset<Row> table, StructType schema, ArticleScan.Mapper mapper) {
        MapPartitionsFunction<Row, Row> map = rows -> {
            WrittenText texts = new WrittenText(recordOptions(), new Notices());
            return mapper.rowsOfRecords(SliceReader.stream(rows).map(row -> document(row, texts)));
        };
        return table.mapPartitions(map, Encoders.row(schema));
    }

    private Object[] others(Row row) {
        return IntStream.of(others).mapToObj(i -> value(row, i)).toArray();
    }

    /** Returns the values in which a document finds its site and title. The text is left out, or it would be parsed again. */
    private TableRow members(Row row) {
        Map<String, String> members = new LinkedHashMap<>();
        for (int i = 0; i < names.length; i++) {
            if (!names[i].equals("text") && (row.get(i) instanceof String || row.get(i) instanceof Number)) {
                members.put(names[i], row.get(i).toString());
            }
        }
        return TableRow.of(members);
    }

    /** Converts a value to its column's type. Returns null if it is null or does not fit. */
    private @Nullable Object value(Row row, int column) {
        Object value = row.get(column);
        DataType type = columns.apply(column).dataType();
        return value == null || type.equals(types.apply(column).dataType()) ? value : ParquetColumns.as(type, value);
    }

    /** Describes a value that does not fit its column, or returns an empty string. The text and id have their own output columns. */
    private String misfit(Row row) {
        for (int i : others) {
            if (i != text && i != id && !row.isNullAt(i) && value(row, i) == null) {
                return holds(i) + " (expected " + columns.apply(i).dataType().simpleString() + ", as in other files)";
            }
        }
        return "";
    }

    private String holds(int column) {
        return "column '" + names[column] + "' holds a value of type "
                + types.apply(column).dataType().simpleString();
    }

    /** Returns the file name used in record ids. */
    static String idOf(String file) {
        return file.replaceFirst("\\.parquet$", "");
    }

    private Document document(Row row, WrittenText texts) {
        long line = row.getLong(names.length + 1) + 1;
        String file = row.getString(names.length);
        String where = file + ":" + line;
        String name = id == ABSENT || row.isNullAt(id) ? idOf(file) + ":" + line : String.valueOf(row.get(id));
        String value = text(row.get(text));
        String wrong = value == null
                ? (row.isNullAt(text) ? "column '" + names[text] + "' holds null" : holds(text))
                        + " (expected the text)"
                : value.length() > options.largestRecord()
                        ? RecordOptions.tooLarge(options.largestRecord())
                        : misfit(row);
        if (value == null || !wrong.isEmpty()) {
            return new Document.Failed(name, where + ": " + wrong);
        }
        String folder = file.substring(0, file.lastIndexOf('/') + 1);
        Document.Origin origin = new Document.Origin(file, folder, Format.PARQUET, false, "", Optional.empty())
                .withRows(List.of(members(row)), List.of())
                .withPageIn(name, value);
        return Document.of(name, texts.of(value, line), options.whole() || options.wholeRecords(), where, origin);
    }

    private static @Nullable String text(@Nullable Object value) {
        if (value instanceof Seq<?> list) {
            List<?> paragraphs = CollectionConverters.asJava(list);
            return paragraphs.stream().allMatch(String.class::isInstance)
                    ? String.join(
                            "\n", paragraphs.stream().map(String.class::cast).toList())
                    : null;
        }
        return value instanceof String string ? string : null;
    }
}
