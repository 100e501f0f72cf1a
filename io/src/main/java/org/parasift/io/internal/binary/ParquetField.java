package org.parasift.io.internal.binary;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Period;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.NanoTime;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/**
 * A node of a Parquet schema. Converts its values to JSON, with dates, times and durations in ISO 8601.
 *
 * @param durationUnit the unit of its integers, if they are durations
 */
record ParquetField(SchemaElement element, List<ParquetField> children, Optional<ChronoUnit> durationUnit) {
    static final int MAX_DEPTH = 100;

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final long JULIAN_DAY_OF_EPOCH = 2_440_588;

    /** Builds the tree from the footer's depth-first list. */
    static ParquetField read(Iterator<SchemaElement> elements, Map<SchemaElement, ChronoUnit> durations, int depth)
            throws IOException {
        if (depth > MAX_DEPTH) {
            throw new ProblemException(Problem.of("a deeply nested schema", "at most " + MAX_DEPTH + " levels"));
        }
        SchemaElement element = elements.next();
        List<ParquetField> children = new ArrayList<>();
        for (int i = 0; i < element.getNum_children(); i++) {
            children.add(read(elements, durations, depth + 1));
        }
        return new ParquetField(element, children, Optional.ofNullable(durations.get(element)));
    }

    Type type() {
        Type.Repetition repetition =
                Type.Repetition.valueOf(element.getRepetition_type().name());
        if (!children.isEmpty()) {
            return new GroupType(
                    repetition,
                    element.getName(),
                    children.stream().map(ParquetField::type).toList());
        }
        String physical = element.getType().name().replaceFirst("^BYTE_ARRAY", "BINARY");
        return new PrimitiveType(
                repetition,
                PrimitiveType.PrimitiveTypeName.valueOf(physical),
                element.getType_length(),
                element.getName());
    }

    /** Returns the total bytes of the strings in a group, without copying them. */
    long size(Group group) {
        long size = 0;
        for (int field = 0; field < children.size(); field++) {
            ParquetField child = children.get(field);
            for (int i = 0; i < group.getFieldRepetitionCount(field); i++) {
                if (!child.children.isEmpty()) {
                    size += child.size(group.getGroup(field, i));
                } else if (child.element.getType() == org.apache.parquet.format.Type.BYTE_ARRAY) {
                    size += group.getBinary(field, i).length();
                }
            }
        }
        return size;
    }

    List<JsonNode> members(Group group) {
        List<JsonNode> members = new ArrayList<>();
        for (ParquetField child : children) {
            int field = members.size();
            ArrayNode values = JSON.arrayNode();
            for (int i = 0; i < group.getFieldRepetitionCount(field); i++) {
                values.add(
                        child.children.isEmpty()
                                ? child.primitive(group, field, i)
                                : child.nested(group.getGroup(field, i)));
            }
            members.add(child.isRepeated() ? values : values.isEmpty() ? JSON.nullNode() : values.get(0));
        }
        return members;
    }

    private boolean isRepeated() {
        return element.getRepetition_type() == FieldRepetitionType.REPEATED;
    }

    private String annotation() {
        return String.valueOf(element.getConverted_type());
    }

    private JsonNode nested(Group group) {
        List<JsonNode> members = members(group);
        if (members.size() == 1
                && (element.isSetConverted_type()
                        || (isRepeated() && element.getName().matches("list|bag")))) {
            return members.getFirst(); // a wrapper of a list or map
        }
        ObjectNode object = JSON.objectNode();
        for (int i = 0; i < members.size(); i++) {
            object.set(children.get(i).element.getName(), members.get(i));
        }
        return object;
    }

    private JsonNode primitive(Group group, int field, int i) {
        return switch (element.getType()) {
            case BOOLEAN -> JSON.booleanNode(group.getBoolean(field, i));
            case FLOAT -> FloatingPoint.of(group.getFloat(field, i));
            case DOUBLE -> FloatingPoint.of(group.getDouble(field, i));
            case INT32 -> integer(group.getInteger(field, i));
            case INT64 -> integer(group.getLong(field, i));
            case INT96 -> {
                NanoTime time = NanoTime.fromBinary(group.getInt96(field, i));
                yield JSON.textNode(Instant.EPOCH
                        .plus(time.getJulianDay() - JULIAN_DAY_OF_EPOCH, ChronoUnit.DAYS)
                        .plusNanos(time.getTimeOfDayNanos())
                        .toString());
            }
            case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY ->
                bytes(group.getBinary(field, i).getBytes());
        };
    }

    private JsonNode integer(long value) {
        LogicalType logical = element.isSetLogicalType() ? element.getLogicalType() : new LogicalType();
        if (logical.isSetTIMESTAMP()) {
            String time = Instant.EPOCH
                    .plus(value, unit(logical.getTIMESTAMP().getUnit()))
                    .toString();
            return JSON.textNode(logical.getTIMESTAMP().isIsAdjustedToUTC() ? time : time.replace("Z", ""));
        }
        if (logical.isSetTIME()) {
            return time(Duration.of(value, unit(logical.getTIME().getUnit())));
        }
        ChronoUnit unit = annotation().endsWith("MILLIS") ? ChronoUnit.MILLIS : ChronoUnit.MICROS;
        return switch (annotation()) {
            case "DATE" -> JSON.textNode(LocalDate.ofEpochDay(value).toString());
            case "TIMESTAMP_MILLIS", "TIMESTAMP_MICROS" ->
                JSON.textNode(Instant.EPOCH.plus(value, unit).toString());
            case "TIME_MILLIS", "TIME_MICROS" -> time(Duration.of(value, unit));
            case "DECIMAL" -> DecimalNode.valueOf(BigDecimal.valueOf(value, element.getScale()));
            case "UINT_32" -> JSON.numberNode(value & 0xFFFFFFFFL);
            case "UINT_64" -> JSON.numberNode(new BigInteger(Long.toUnsignedString(value)));
            default ->
                durationUnit.isPresent() ? duration(Duration.of(value, durationUnit.get())) : JSON.numberNode(value);
        };
    }

    /** fastparquet stores durations as times, so a time may lie outside the day. */
    private static JsonNode time(Duration sinceMidnight) {
        return sinceMidnight.isNegative() || sinceMidnight.toDays() > 0
                ? duration(sinceMidnight)
                : JSON.textNode(LocalTime.MIDNIGHT.plus(sinceMidnight).toString());
    }

    /** Writes one sign, as in -PT1H30M. Java's own form has a sign in each part. */
    private static JsonNode duration(Duration duration) {
        return JSON.textNode(
                (duration.isNegative() ? "-" : "") + duration.toString().replace("-", ""));
    }

    private static ChronoUnit unit(TimeUnit unit) {
        return unit.isSetMILLIS() ? ChronoUnit.MILLIS : unit.isSetMICROS() ? ChronoUnit.MICROS : ChronoUnit.NANOS;
    }

    /** Older writers do not mark strings, so valid UTF-8 without NUL is text. Other bytes are written in Base64. */
    private JsonNode bytes(byte[] value) {
        if (annotation().equals("DECIMAL")) {
            return DecimalNode.valueOf(new BigDecimal(new BigInteger(value), element.getScale()));
        }
        if (element.isSetLogicalType() && element.getLogicalType().isSetUUID()) {
            ByteBuffer bits = ByteBuffer.wrap(value);
            return JSON.textNode(new UUID(bits.getLong(), bits.getLong()).toString());
        }
        if (element.isSetLogicalType() && element.getLogicalType().isSetFLOAT16()) {
            return FloatingPoint.of((double) Float.float16ToFloat(
                    ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).getShort()));
        }
        if (annotation().equals("INTERVAL")) {
            return JSON.textNode(interval(ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN)));
        }
        String text = new String(value, StandardCharsets.UTF_8);
        boolean valid = text.indexOf('\uFFFD') < 0 || Arrays.equals(value, text.getBytes(StandardCharsets.UTF_8));
        return valid && (element.isSetConverted_type() || text.indexOf('\0') < 0)
                ? JSON.textNode(text)
                : JSON.binaryNode(value);
    }

    /** Formats months, days and milliseconds as an ISO 8601 duration. */
    private static String interval(ByteBuffer value) {
        Period period = Period.of(0, value.getInt(), value.getInt());
        String time = Duration.ofMillis(Integer.toUnsignedLong(value.getInt())).toString();
        return period.isZero() ? time : period + (time.equals("PT0S") ? "" : time.substring(1));
    }
}
