package org.parasift.io.internal.binary;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;

/** What a cell's number means. A workbook stores dates, times and durations as days with a number format. */
enum NumberStyle {
    NUMBER,
    DATE_TIME,
    DURATION;

    /** The built-in date and time formats, including East Asian and Thai ones (ECMA-376, 18.8.30). */
    private static final Pattern BUILT_IN = Pattern.compile("1[4-9]|2[0-27-9]|3[0-6]|4[57]|5[0-8]|7[1-8]|8[01]");

    private static final Pattern ELAPSED = Pattern.compile("(?i)\\[(h+|m+|s+)\\]");
    private static final Pattern LITERALS =
            Pattern.compile("\"[^\"]*+\"|\\[[^\\]]*+\\]|[\\\\_*].|(?i)general|standard");
    private static final double MILLIS_PER_DAY = 86_400_000;

    /** The day after 9999-12-31. */
    private static final int MAX_DAYS = 2_958_466;

    /** Reads the style of each cell format, in the order in which cells refer to them. */
    static List<NumberStyle> read(OfficePart part) throws XMLStreamException {
        Map<String, NumberStyle> custom = new HashMap<>();
        List<NumberStyle> styles = new ArrayList<>();
        for (String name = part.next(""); !name.isEmpty(); name = part.next("")) {
            while (name.equals("numFmts") && part.find("numFmt", name)) {
                custom.put(part.attribute("numFmtId"), ofCode(part.attribute("formatCode")));
            }
            while (name.equals("cellXfs") && part.find("xf", name)) {
                styles.add(custom.computeIfAbsent(part.attribute("numFmtId"), NumberStyle::ofId));
            }
        }
        return styles;
    }

    private static NumberStyle ofId(String id) {
        return id.matches("46|79") ? DURATION : BUILT_IN.matcher(id).matches() ? DATE_TIME : NUMBER;
    }

    private static NumberStyle ofCode(String code) {
        boolean time = LITERALS.matcher(code).replaceAll("").matches("(?i)[^#?]*[dyhms].*");
        return ELAPSED.matcher(code).find() ? DURATION : time ? DATE_TIME : NUMBER;
    }

    /** Converts a number. Dates, times and durations become ISO 8601 strings. */
    JsonNode value(BigDecimal number, boolean from1904) {
        double days = this == NUMBER ? -1 : number.doubleValue();
        if (days < 0 || days >= MAX_DAYS) {
            // Excel stores doubles with 17 digits, but other writers store long ids exactly.
            return number.scale() == 0 ? DecimalNode.valueOf(number) : FloatingPoint.of(number.doubleValue());
        }
        Duration time = Duration.ofMillis(Math.round(days * MILLIS_PER_DAY));
        if (this == DURATION || days < 1) {
            return TextNode.valueOf(
                    this == DURATION
                            ? time.toString()
                            : LocalTime.MIN.plus(time).toString());
        }
        // Excel counts a 29 February 1900 that did not exist.
        LocalDateTime epoch =
                from1904 ? LocalDateTime.of(1904, 1, 1, 0, 0) : LocalDateTime.of(1899, 12, days < 60 ? 31 : 30, 0, 0);
        return TextNode.valueOf(format(epoch.plus(time)));
    }

    /** Formats a cell that is stored in ISO 8601 like one that is stored as a number. */
    static String ofIso(String value) {
        try {
            return value.indexOf('T') > 0
                    ? format(LocalDateTime.parse(value))
                    : LocalTime.parse(value).toString();
        } catch (DateTimeParseException e) {
            return value; // a date, a duration or a time with a zone
        }
    }

    private static String format(LocalDateTime time) {
        return time.toLocalTime().equals(LocalTime.MIN) ? time.toLocalDate().toString() : time.toString();
    }
}
