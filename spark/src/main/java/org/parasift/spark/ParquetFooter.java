package org.parasift.spark;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.esotericsoftware.kryo.serializers.JavaSerializer;
import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.parquet.column.statistics.LongStatistics;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.hadoop.metadata.FileMetaData;
import org.apache.parquet.hadoop.util.HadoopInputFile;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UnknownLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Problem;

/**
 * The metadata in a Parquet file's footer.
 *
 * @param file the file's URI
 * @param columns a key that differs if column names, order or types differ
 * @param values the number of non-null values in each column
 * @param large the columns with integers that a {@code double} may not represent
 * @param nanos the columns of nanosecond timestamps, and whether each is in UTC
 * @param wrong why the file is unreadable, or null
 */
@DefaultSerializer(JavaSerializer.class) // Kryo 4 cannot serialize records
record ParquetFooter(
        String file,
        String columns,
        ArrayList<Long> values,
        TreeSet<String> large,
        TreeMap<String, Boolean> nanos,
        @Nullable Problem wrong)
        implements Serializable {
    /** A {@code double} represents all integers up to this value. */
    private static final long LARGE = 1L << 53;

    /** The metadata key under which Spark stores its own schema. */
    private static final String TYPES_OF_SPARK = "org.apache.spark.sql.parquet.row.metadata";

    static ParquetFooter of(String file, Path path, Configuration configuration) throws IOException {
        try (ParquetFileReader reader = ParquetFileReader.open(HadoopInputFile.fromPath(path, configuration))) {
            FileMetaData about = reader.getFooter().getFileMetaData();
            MessageType schema = about.getSchema();
            ArrayList<Long> values = new ArrayList<>(Collections.nCopies(schema.getFieldCount(), 0L));
            TreeSet<String> large = new TreeSet<>();
            for (BlockMetaData block : reader.getFooter().getBlocks()) {
                for (ColumnChunkMetaData column : block.getColumns()) {
                    if (!isInstalled(column.getCodec(), configuration)) {
                        return failed(
                                file,
                                Problem.of(
                                        "compressed with " + column.getCodec() + ", for which Spark has no codec",
                                        "Snappy, gzip, zstd or LZ4"));
                    }
                    String name = column.getPath().toArray()[0];
                    int field = schema.getFieldIndex(name);
                    values.set(field, values.get(field) + values(column, schema.getType(field)));
                    if (column.getStatistics() instanceof LongStatistics numbers
                            && (numbers.getMin() < -LARGE || numbers.getMax() > LARGE)) {
                        large.add(name);
                    }
                }
            }
            TreeMap<String, Boolean> nanos = new TreeMap<>();
            for (Type field : schema.getFields()) {
                if (field.getLogicalTypeAnnotation() instanceof TimestampLogicalTypeAnnotation time
                        && time.getUnit() == TimeUnit.NANOS
                        && !field.isRepetition(Type.Repetition.REPEATED)) {
                    nanos.put(field.getName(), time.isAdjustedToUTC());
                }
            }
            String types = schema + about.getKeyValueMetaData().getOrDefault(TYPES_OF_SPARK, "");
            UUID columns = UUID.nameUUIDFromBytes(types.getBytes(StandardCharsets.UTF_8));
            return new ParquetFooter(file, columns.toString(), values, large, nanos, null);
        }
    }

    private static long values(ColumnChunkMetaData column, Type type) {
        if (type.getLogicalTypeAnnotation() instanceof UnknownLogicalTypeAnnotation) {
            return 0; // as Python writes a column without any value
        }
        Statistics<?> statistics = column.getStatistics();
        boolean known = statistics != null && statistics.isNumNullsSet();
        return column.getValueCount() - (known ? statistics.getNumNulls() : 0);
    }

    /** Creates the footer of an unreadable file. */
    static ParquetFooter damaged(String file, Exception reason) {
        return failed(file, Problem.of("an incomplete Parquet file").withDetail(" (" + reason.getMessage() + ")"));
    }

    private static ParquetFooter failed(String file, Problem problem) {
        return new ParquetFooter(file, "", new ArrayList<>(), new TreeSet<>(), new TreeMap<>(), problem);
    }

    private static boolean isInstalled(CompressionCodecName codec, Configuration configuration) {
        String type = codec.getHadoopCompressionCodecClassName();
        return type == null || configuration.getClassByNameOrNull(type) != null;
    }
}
