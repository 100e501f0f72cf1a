package org.parasift.spark;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.DoubleType;
import org.apache.spark.sql.types.FloatType;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/**
 * Merges the schemas of Parquet files, independently of their order. A column gets the type of most of its values, or a numeric type
 * that holds all of them.
 *
 * <p>Spark 4.3.0 cannot do this without loss. By default it drops the columns that its first file lacks. If a column is int64 in one
 * file and double in another, as pandas writes it where a value is missing, {@code mergeSchema} and an explicit schema both fail the
 * job, and {@code unionByName} turns 9007199254740993 into 9007199254740992.
 */
final class ParquetColumns {
    private ParquetColumns() {}

    /**
     * A group of files with the same columns.
     *
     * @param values the number of non-null values in each column
     * @param large see {@link ParquetFooter}
     */
    record Kind(StructType columns, List<Long> values, Set<String> large) {
        /** Returns a copy that includes one more file. */
        Kind with(ParquetFooter file) {
            Set<String> all = new TreeSet<>(large);
            all.addAll(file.large());
            return new Kind(
                    columns,
                    IntStream.range(0, values.size())
                            .mapToObj(i -> values.get(i) + file.values().get(i))
                            .toList(),
                    all);
        }

        private long most() {
            return values.stream().mapToLong(Long::longValue).max().orElse(0);
        }
    }

    /** Returns the columns of all files, starting with the files that have the most values. */
    static StructType of(List<Kind> kinds) {
        Map<String, Map<DataType, Long>> types = new LinkedHashMap<>();
        kinds.stream()
                .sorted(Comparator.comparingLong(Kind::most).reversed().thenComparing(kind -> kind.columns.json()))
                .forEach(kind -> {
                    for (int i = 0; i < kind.values.size(); i++) {
                        types.computeIfAbsent(kind.columns.apply(i).name(), unseen -> new HashMap<>())
                                .merge(kind.columns.apply(i).dataType(), kind.values.get(i), Long::sum);
                    }
                });
        StructType all = new StructType();
        for (var column : types.entrySet()) {
            boolean large = kinds.stream().anyMatch(kind -> kind.large.contains(column.getKey()));
            all = all.add(column.getKey(), common(column.getValue(), large));
        }
        return all;
    }

    private static DataType common(Map<DataType, Long> values, boolean large) {
        List<DataType> sorted = values.entrySet().stream()
                .sorted(Map.Entry.<DataType, Long>comparingByValue()
                        .reversed()
                        .thenComparing(type -> type.getKey().json()))
                .map(Map.Entry::getKey)
                .toList();
        DataType common = sorted.getFirst();
        for (DataType type : sorted) {
            common = isNumber(common) && isNumber(type)
                    ? wider(common, type, large)
                    : merged(common, type).orElse(common);
        }
        return common;
    }

    /** Returns the schema for reading a group: all columns, with the group's own types where they are incompatible. */
    static StructType read(StructType all, StructType own) {
        StructType read = new StructType();
        List<String> names = List.of(own.fieldNames());
        for (var column : all.fields()) {
            int at = names.indexOf(column.name());
            DataType type = at < 0 ? column.dataType() : own.apply(at).dataType();
            read = at >= 0 && NanoTimestamps.isMarked(own.apply(at))
                    ? read.add(own.apply(at))
                    : read.add(column.name(), merged(column.dataType(), type).isPresent() ? column.dataType() : type);
        }
        return read;
    }

    /** Converts a value to another column type, or returns null if it does not fit. */
    static @Nullable Object as(DataType type, Object value) {
        if (!(value instanceof Number number) || value instanceof BigDecimal) {
            return null;
        }
        long whole = number.longValue();
        double same = number.doubleValue();
        boolean both = same < 0x1p63 && (long) same == whole && (double) whole == same;
        if (type.equals(DataTypes.LongType)) {
            return both ? whole : null;
        }
        return type.equals(DataTypes.DoubleType) && (both || !(value instanceof Long)) ? same : null;
    }

    private static boolean isNumber(DataType type) {
        return type instanceof NumericType && !(type instanceof DecimalType);
    }

    /** Returns a common numeric type: a floating-point one, unless that would alter some integers. */
    private static DataType wider(DataType one, DataType other, boolean large) {
        boolean fractions =
                List.of(one, other).stream().anyMatch(type -> type instanceof DoubleType || type instanceof FloatType);
        return one.equals(other) ? one : fractions && !large ? DataTypes.DoubleType : DataTypes.LongType;
    }

    /** Merges two types as Spark does, such as structs with different fields; empty if they are incompatible. */
    private static Optional<DataType> merged(DataType one, DataType other) {
        try {
            StructType both = new StructType().add("both", one).merge(new StructType().add("both", other), true);
            return Optional.of(both.apply(0).dataType());
        } catch (Exception e) { // Scala does not declare what it throws
            return Optional.empty();
        }
    }
}
