package org.parasift.bench.report;

import java.util.Locale;
import java.util.Optional;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.metrics.Binomial;

/**
 * One cell of a {@link Table}.
 *
 * @param text the displayed text
 * @param json the stored value, with more digits than the text
 * @param isStrong whether it is set in bold
 */
public record TableValue(String text, Object json, boolean isNumber, boolean isStrong) {
    /** A value with its confidence interval. */
    public record Estimate(double value, double low, double high) {
        /** Returns a fraction with its exact binomial 95% interval. */
        public static Estimate binomial(int count, int total) {
            double fraction = (double) count / Math.max(1, total);
            return new Estimate(
                    fraction, Binomial.lowerBound(count, total, 0.975), Binomial.upperBound(count, total, 0.975));
        }

        private Estimate rounded() {
            return new Estimate(round(value), round(low), round(high));
        }
    }

    /** Formats a {@code String}, an integer, a {@code Double} or an {@link Estimate}. */
    public static TableValue of(Object value) {
        return switch (value) {
            case TableValue ready -> ready;
            case Estimate of -> {
                String text = digits(of.value) + " (" + digits(of.low) + "–" + digits(of.high) + ")";
                yield new TableValue(text, of.rounded(), true, false);
            }
            case Double share -> new TableValue(digits(share), round(share), true, false);
            case Number count -> new TableValue(NumberFormats.grouped(count.longValue()), count, true, false);
            default -> new TableValue((String) value, value, false, false);
        };
    }

    /** Creates a cell in bold. */
    public static TableValue strong(String words) {
        return new TableValue(words, words, false, true);
    }

    /** Creates a cell from a number that is already formatted. */
    public static TableValue formatted(String number) {
        return new TableValue(number, number, true, false);
    }

    /** Formats a number with a format string. */
    public static TableValue formatted(String format, double number) {
        return formatted(String.format(Locale.ROOT, format, number));
    }

    /** Formats a fraction as a percentage with two decimals. */
    public static TableValue percent(Estimate of) {
        String text = String.format(Locale.ROOT, "%.2f (%.2f–%.2f)", 100 * of.value, 100 * of.low, 100 * of.high);
        return new TableValue(text, of.rounded(), true, false);
    }

    /** Returns the number in this cell, if any. A number without an interval is its own lower and upper bound. */
    public Optional<Estimate> estimate() {
        if (json instanceof Estimate estimate) {
            return Optional.of(estimate);
        }
        if (!(json instanceof Number) && !text.matches("[-+]?\\d[\\d,]*(\\.\\d+)?%?")) {
            return Optional.empty();
        }
        double value =
                json instanceof Number number ? number.doubleValue() : Double.parseDouble(text.replaceAll("[,%]", ""));
        return Optional.of(new Estimate(value, value, value));
    }

    /** Returns the text, escaped for a Markdown table. */
    public String markdown() {
        String escaped = Markup.markdown(text).replace("|", "\\|");
        return isStrong ? "**" + escaped + "**" : escaped;
    }

    private static String digits(double value) {
        // Recall is often close to 1, where three decimals hide the differences.
        return NumberFormats.fixed(value, value > 0.98 && value < 1 ? 4 : value > 2 ? 1 : 3);
    }

    private static double round(double value) {
        return Math.round(value * 1e6) / 1e6;
    }
}
