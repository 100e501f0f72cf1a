package org.parasift.spark;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.DoubleType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;

/**
 * Keeps the digits of large JSON integers in fields that Spark infers as double because of a NaN or a fraction. Beside 1.5, Spark
 * 4.3.0 reads 9007199254740993 as 9007199254740992. With {@code prefersDecimal}, it treats a record with NaN as corrupt.
 */
final class ExactNumbers {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();
    private static final int DOUBLE_BITS = 53;

    private ExactNumbers() {}

    /** Changes such fields to strings. Reads the objects only if the schema has a double. */
    static StructType preserve(StructType schema, JavaRDD<String> objects) {
        if (!schema.json().contains("\"double\"")) {
            return schema;
        }
        Set<String> paths = Set.copyOf(
                objects.flatMap(ExactNumbers::largeIntegers).distinct(1).collect());
        return (StructType) retype(schema, "", paths);
    }

    private static Iterator<String> largeIntegers(String object) {
        Set<String> paths = new HashSet<>();
        try {
            collect(JSON.readTree(object), "", paths);
        } catch (JsonProcessingException e) {
            // The record is reported when it is classified.
        }
        return paths.iterator();
    }

    private static void collect(JsonNode node, String path, Set<String> paths) {
        if (node.isIntegralNumber() && node.bigIntegerValue().bitLength() > DOUBLE_BITS) {
            paths.add(path);
        } else if (node.isArray()) {
            node.forEach(element -> collect(element, path, paths));
        }
        node.properties().forEach(member -> collect(member.getValue(), path + "/" + member.getKey(), paths));
    }

    private static DataType retype(DataType type, String path, Set<String> paths) {
        return switch (type) {
            case StructType struct ->
                new StructType(Stream.of(struct.fields())
                        .map(field -> DataTypes.createStructField(
                                field.name(), retype(field.dataType(), path + "/" + field.name(), paths), true))
                        .toArray(StructField[]::new));
            case ArrayType array -> DataTypes.createArrayType(retype(array.elementType(), path, paths));
            case DoubleType _ when paths.contains(path) -> DataTypes.StringType;
            default -> type;
        };
    }
}
