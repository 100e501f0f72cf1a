package org.parasift.train.internal.report;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.parasift.io.internal.numerals.NumberFormats;

/** The values for a template section. False, empty strings, empty lists and empty optionals hide a section. */
final class View extends AbstractMap<String, Object> {
    private final Map<String, Object> values = new HashMap<>();

    static View of(String name, Object value) {
        return new View().and(name, value);
    }

    View and(String name, Object value) {
        values.put(
                name, value instanceof Optional<?> optional ? optional.stream().toList() : value);
        return this;
    }

    /** Adds a count that hides its section if it is zero. */
    View unlessZero(String name, long count) {
        return and(name, count == 0 ? "" : NumberFormats.grouped(count));
    }

    View unlessZero(String name, long count, String noun) {
        return and(name, count == 0 ? "" : NumberFormats.count(count, noun));
    }

    /** Creates the values for {@code table.mustache}. The first cell of a row is its heading. */
    static View table(List<String> head, List<List<String>> rows) {
        Stream<View> body =
                rows.stream().map(row -> of("name", row.getFirst()).and("cells", row.subList(1, row.size())));
        return of("head", head).and("rows", body.toList());
    }

    /** Creates one bar for {@code bars.mustache}. */
    static View bar(String name, double fraction, String value) {
        return of("name", name)
                .and("width", String.format(Locale.ROOT, "%.1f", 100 * Math.clamp(fraction, 0, 1)))
                .and("value", value);
    }

    /** Returns the number of characters in the values that are strings. */
    int textLength() {
        return values.values().stream()
                .mapToInt(value -> value instanceof String text ? text.length() : 0)
                .sum();
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        return values.entrySet();
    }
}
