package org.parasift.spark;

import static org.apache.spark.sql.catalyst.catalog.ExternalCatalogUtils.unescapePathName;

import java.io.Serializable;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.api.java.UDF1;
import org.apache.spark.sql.catalyst.catalog.ExternalCatalogUtils;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/**
 * Derives file names and partition columns, such as {@code site=cnn}, from the folders of Parquet files.
 *
 * <p>The partition discovery of Spark 4.3.0 loses data without a warning. It skips a file next to a partition folder, even one that is
 * named explicitly under {@code basePath}, reads {@code site=007} as 7, and replaces a file's own column with the folder's value. It
 * fails if two folders name different columns. {@code recursiveFileLookup} finds all files, but no partition columns.
 *
 * @param above the common folder of all inputs, or the only input; ends with a slash
 * @param columns the partition columns named by any folder below it
 */
record Folders(String above, ArrayList<String> columns) implements Serializable {
    /** The folders of a corpus. */
    static Folders of(List<CorpusFile> files) {
        String above = files.getFirst().folder();
        for (CorpusFile file : files) {
            while (!file.folder().startsWith(above)) {
                above = above.substring(0, above.lastIndexOf('/', above.length() - 2) + 1);
            }
        }
        int from = above.length();
        List<String> columns = files.stream()
                .flatMap(file -> partition(file.name().substring(from)).keySet().stream())
                .distinct()
                .toList();
        return new Folders(above, new ArrayList<>(columns));
    }

    /** Returns the columns that the folders of a path name, with their values. The outermost folder counts. */
    private static Map<String, String> partition(String path) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String name : path.substring(0, path.lastIndexOf('/') + 1).split("/", -1)) {
            int equals = name.indexOf('=');
            if (equals > 0) {
                values.putIfAbsent(
                        unescapePathName(name.substring(0, equals)), unescapePathName(name.substring(equals + 1)));
            }
        }
        return values;
    }

    /** The columns of files and folders. */
    StructType with(StructType ofFiles) {
        StructType all = ofFiles;
        for (String column : columns) {
            all = List.of(all.fieldNames()).contains(column) ? all : all.add(column, DataTypes.StringType);
        }
        return all;
    }

    /** Returns a file's relative path, given its URI as Spark reports it. */
    Column path(Column address) {
        UDF1<String, String> path = this::path;
        return functions.udf(path, DataTypes.StringType).apply(address);
    }

    /** Returns a file's value for a partition column, or null. */
    Column value(Column address, String column) {
        UDF1<String, @Nullable String> value = file -> {
            String found = partition(path(file)).get(column);
            return ExternalCatalogUtils.DEFAULT_PARTITION_NAME().equals(found) ? null : found;
        };
        return functions.udf(value, DataTypes.StringType).apply(address);
    }

    private String path(String address) {
        return below(CorpusFile.name(new Path(URI.create(address))));
    }

    /** Returns a file's relative path, given its full name. */
    String below(String name) {
        return name.startsWith(above) ? name.substring(above.length()) : name;
    }
}
