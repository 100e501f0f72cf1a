package org.parasift.train.report.internal;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Formats numbers independently of the locale. */
public final class NumberFormats {
    private NumberFormats() {}

    /** Formats a score with three decimals. */
    public static String score(double value) {
        return String.format(Locale.ROOT, "%.3f", value);
    }

    /** Formats a probability without rounding it to 0 or 1: {@code 0.97}, {@code >0.999}. */
    public static String probability(double value) {
        if (value < 0.001) {
            return "<0.001";
        }
        if (value > 0.999) {
            return ">0.999";
        }
        return String.format(Locale.ROOT, value < 0.01 || value > 0.99 ? "%.3f" : "%.2f", value);
    }

    /** Formats the change of a count with its sign. */
    public static String change(long change) {
        return (change < 0 ? "−" : "+") + count(Math.abs(change));
    }

    /** Formats a fraction as a percentage with one decimal. */
    public static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f%%", 100 * share);
    }

    /** Formats a count with thousands separators. */
    public static String count(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** Formats a count and its noun: {@code 1 article}, {@code 5 articles}. */
    public static String count(long count, String noun) {
        return count(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** Truncates a list, ending it with the number of items omitted. */
    public static List<String> first(int limit, List<String> items) {
        return items.size() <= limit
                ? items
                : Stream.concat(items.stream().limit(limit), Stream.of("and " + count(items.size() - limit) + " more"))
                        .toList();
    }

    /** Formats a signed number. The minus sign is U+2212, which is as wide as the plus. */
    public static String signed(double value) {
        return String.format(Locale.ROOT, "%+.2f", value).replace('-', '−');
    }
}
