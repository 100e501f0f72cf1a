package org.parasift.io.internal.numerals;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/** Formats the numbers in records, messages and reports, independently of the locale. */
public final class NumberFormats {
    private NumberFormats() {}

    /** Formats a whole number as {@code 1,234}. Avoids {@code String.format}, whose first call delays every summary. */
    public static String grouped(long number) {
        StringBuilder digits = new StringBuilder(Long.toString(number));
        int firstDigit = number < 0 ? 1 : 0;
        for (int at = digits.length() - 3; at > firstDigit; at -= 3) {
            digits.insert(at, ',');
        }
        return digits.toString();
    }

    /** Formats a count and its noun: {@code 1 article}, {@code 1,234 articles}. */
    public static String count(long number, String noun) {
        return grouped(number) + " " + noun + (number == 1 ? "" : "s");
    }

    /** Formats a number with a fixed number of decimals. */
    public static String fixed(double value, int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "f", value);
    }

    /** Formats a score with three decimals. */
    public static String score(double value) {
        return fixed(value, 3);
    }

    /** Formats a number with its sign and a fixed number of decimals. */
    public static String signed(double value, int decimals) {
        return String.format(Locale.ROOT, "%+." + decimals + "f", value);
    }

    /** Formats a fraction as a percentage with one decimal. */
    public static String percent(double fraction) {
        return percent(fraction, 1);
    }

    /** Formats a fraction as a percentage with a fixed number of decimals. */
    public static String percent(double fraction, int decimals) {
        return fixed(100 * fraction, decimals) + "%";
    }

    /** Formats a part of a whole as a percentage with one decimal, rounding half up. An empty whole gives {@code 0.0%}. */
    public static String percentOf(long part, long whole) {
        long tenths = whole == 0 ? 0 : (1000 * part + whole / 2) / whole;
        return (tenths / 10) + "." + (tenths % 10) + "%";
    }

    /** Formats a probability with six decimals. Avoids {@code String.format}, since it runs for every paragraph. */
    public static String probability(double value) {
        long millionths = Math.round(value * 1_000_000);
        String digits = Long.toString(1_000_000 + millionths % 1_000_000);
        return millionths / 1_000_000 + "." + digits.substring(1);
    }

    /** Formats a probability briefly, but without rounding it to 0 or 1: {@code 0.97}, {@code >0.999}. */
    public static String shortProbability(double value) {
        if (value < 0.001) {
            return "<0.001";
        }
        if (value > 0.999) {
            return ">0.999";
        }
        return fixed(value, value < 0.01 || value > 0.99 ? 3 : 2);
    }

    /** Formats a number as a user would type it, without an exponent or trailing zeros. */
    public static String plain(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    /** Formats a number with 15 significant digits. */
    public static String precise(double value) {
        return new BigDecimal(value, new MathContext(15)).stripTrailingZeros().toString();
    }
}
