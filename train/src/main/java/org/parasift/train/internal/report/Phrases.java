package org.parasift.train.internal.report;

import java.util.List;
import java.util.stream.Stream;
import org.parasift.io.internal.numerals.NumberFormats;

/** Writes the shortened lists and signed changes of a report. */
final class Phrases {
    private Phrases() {}

    /** Truncates a list, ending it with the number of items omitted. */
    static List<String> first(int limit, List<String> items) {
        if (items.size() <= limit) {
            return items;
        }
        String rest = "and " + NumberFormats.grouped(items.size() - limit) + " more";
        return Stream.concat(items.stream().limit(limit), Stream.of(rest)).toList();
    }

    /** Formats a signed number. The minus sign is U+2212, which is as wide as the plus. */
    static String signed(double value) {
        return NumberFormats.signed(value, 2).replace('-', '−');
    }

    /** Formats the change of a count with its sign. */
    static String change(long change) {
        return (change < 0 ? "−" : "+") + NumberFormats.grouped(Math.abs(change));
    }
}
