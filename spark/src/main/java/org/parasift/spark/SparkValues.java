package org.parasift.spark;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.MapType;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.binary.FloatingPoint;
import scala.collection.Map;
import scala.collection.Seq;
import scala.jdk.javaapi.CollectionConverters;

/** Converts the values that Spark reads from Parquet to those that the command line's reader gives. */
final class SparkValues {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private SparkValues() {}

    /** Returns a string, or bytes that are UTF-8 without NUL, because older writers do not mark strings. */
    static Optional<String> text(@Nullable Object value) {
        if (!(value instanceof byte[] bytes)) {
            return value instanceof String string ? Optional.of(string) : Optional.empty();
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return text.indexOf('\0') < 0 ? Optional.of(text) : Optional.empty();
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** Formats a value that is not null as a table cell, such as an id. */
    static String cell(Object value) {
        JsonNode json = json(value);
        if (json.isBigDecimal()) {
            return json.decimalValue().toPlainString();
        }
        return json.isContainerNode() ? json.toString() : json.asText();
    }

    /** Converts a value to JSON. A map becomes a list of pairs, as Parquet stores it. */
    static JsonNode json(@Nullable Object value) {
        return switch (value) {
            case null -> JSON.nullNode();
            case Row struct -> {
                ObjectNode object = JSON.objectNode();
                String[] names = struct.schema().fieldNames();
                for (int i = 0; i < names.length; i++) {
                    object.set(names[i], json(struct.get(i)));
                }
                yield object;
            }
            case Seq<?> list -> {
                ArrayNode array = JSON.arrayNode();
                CollectionConverters.asJava(list).forEach(element -> array.add(json(element)));
                yield array;
            }
            case Map<?, ?> map -> {
                ArrayNode pairs = JSON.arrayNode();
                CollectionConverters.asJava(map)
                        .forEach((key, element) -> pairs.addObject()
                                .<ObjectNode>set("key", json(key))
                                .set("value", json(element)));
                yield pairs;
            }
            case byte[] bytes -> text(bytes).<JsonNode>map(JSON::textNode).orElseGet(() -> JSON.binaryNode(bytes));
            case Boolean flag -> JSON.booleanNode(flag);
            case Double number -> FloatingPoint.of(number.doubleValue());
            case Float number -> FloatingPoint.of(number.floatValue());
            case BigDecimal decimal -> JSON.numberNode(decimal);
            case Number number -> JSON.numberNode(number.longValue());
            default -> JSON.textNode(value.toString());
        };
    }

    /** Returns the path of each value that lies inside a struct, list or map. */
    static List<List<String>> nestedPaths(StructType columns) {
        return paths(List.of(), columns).filter(path -> path.size() > 1).toList();
    }

    private static Stream<List<String>> paths(List<String> path, DataType type) {
        return switch (type) {
            case StructType struct ->
                Stream.of(struct.fields()).flatMap(field -> paths(below(path, field.name()), field.dataType()));
            case ArrayType array -> paths(below(path, "element"), array.elementType());
            case MapType map -> paths(below(path, "value"), map.valueType());
            default -> Stream.of(path);
        };
    }

    private static List<String> below(List<String> path, String name) {
        return Stream.concat(path.stream(), Stream.of(name)).toList();
    }
}
