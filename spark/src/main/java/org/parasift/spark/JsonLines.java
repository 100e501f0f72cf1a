package org.parasift.spark;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.api.java.UDF1;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataTypes;
import scala.collection.Seq;
import scala.jdk.javaapi.CollectionConverters;

/** Formats output rows as JSON. Input columns keep their nulls and microseconds; result columns that are null are omitted. */
final class JsonLines {
    private static final Map<String, String> EXACT = Map.of(
            "ignoreNullFields",
            "false",
            "timestampFormat",
            "yyyy-MM-dd'T'HH:mm:ss.SSSSSSXXX",
            "timestampNTZFormat",
            "yyyy-MM-dd'T'HH:mm:ss.SSSSSS");

    private JsonLines() {}

    /** Returns the column of JSON lines. The rows have the layout of {@link RowClassifier#besides}. */
    static Column of(Dataset<Row> rows) {
        List<String> names = List.of(rows.columns());
        int results = names.size() - RowClassifier.COLUMNS.length();
        Column parts = functions.array(
                object(names.subList(0, 2), Map.of()),
                object(names.subList(2, results), EXACT),
                object(names.subList(results, names.size()), Map.of()));
        UDF1<Seq<String>, String> merge = objects -> CollectionConverters.asJava(objects).stream()
                .filter(object -> !object.equals("{}"))
                .map(object -> object.substring(1, object.length() - 1))
                .collect(Collectors.joining(",", "{", "}"));
        return functions.udf(merge, DataTypes.StringType).apply(parts);
    }

    /** Returns the column with a name, which may contain dots or backticks. */
    static Column column(String name) {
        return functions.col("`" + name.replace("`", "``") + "`");
    }

    private static Column object(List<String> names, Map<String, String> options) {
        return functions.to_json(
                functions.struct(names.stream().map(JsonLines::column).toArray(Column[]::new)), options);
    }
}
