package org.parasift.features.internal.column;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Pattern;
import org.parasift.text.ParagraphSplitter;
import org.parasift.token.Tokenizer;

/** Reads a cell in the same way whichever program saved it. Stored models depend on these rules. */
final class Cells {
    /** The missing-value markers of R, pandas, spreadsheets and databases, in lower case. */
    private static final Set<String> MISSING = Set.of("", "na", "n/a", "#n/a", "nan", "<na>", "nat", "null", "\\n");

    private static final Pattern PLAIN = Pattern.compile("[-+]?(\\d+\\.?\\d*|\\.\\d+)(e[-+]?\\d{1,3})?");
    private static final Pattern THOUSANDS = Pattern.compile("[-+]?[1-9]\\d{0,2}(,\\d{3})+(\\.\\d+)?");
    private static final Pattern DECIMAL_COMMA =
            Pattern.compile("[-+]?(\\d+|[1-9]\\d{0,2}(\\.\\d{3})+),\\d+(e[-+]?\\d{1,3})?");

    /** A longer cell is not a number. */
    private static final int MAX_NUMBER_LENGTH = 40;

    private Cells() {}

    /** Trims and folds a cell. A missing value becomes an empty string. */
    static String normalize(String cell) {
        String folded = Tokenizer.fold(ParagraphSplitter.trim(cell));
        return MISSING.contains(folded) ? "" : folded;
    }

    /** Tests whether a normalized cell is a number only if its comma is the decimal mark, as in {@code 3,5}. */
    static boolean provesDecimalComma(String value) {
        return value.length() <= MAX_NUMBER_LENGTH
                && DECIMAL_COMMA.matcher(value).matches()
                && !THOUSANDS.matcher(value).matches();
    }

    /**
     * Parses a normalized cell.
     *
     * @param decimalComma whether {@code 1,200} is 1.2 rather than 1200
     */
    static OptionalDouble number(String value, boolean decimalComma) {
        String plain = plainNumber(value, decimalComma);
        double number = plain.isEmpty() ? Double.NaN : Double.parseDouble(plain);
        return Float.isFinite((float) number) ? OptionalDouble.of(number + 0.0) : OptionalDouble.empty();
    }

    /** Returns one spelling for equal values, because pandas writes 1 as {@code 1.0} if its column has a gap. */
    static String category(String value, boolean decimalComma) {
        return number(value, decimalComma).isPresent()
                ? new BigDecimal(plainNumber(value, decimalComma))
                        .stripTrailingZeros()
                        .toPlainString()
                : value;
    }

    /** Returns a number in Java's syntax, or an empty string if the value is none. */
    private static String plainNumber(String value, boolean decimalComma) {
        if (value.length() > MAX_NUMBER_LENGTH) {
            return "";
        }
        if (PLAIN.matcher(value).matches()) {
            return value;
        }
        boolean hasComma = DECIMAL_COMMA.matcher(value).matches();
        if (THOUSANDS.matcher(value).matches() && !(hasComma && decimalComma)) {
            return value.replace(",", "");
        }
        return hasComma ? value.replace(".", "").replace(',', '.') : "";
    }

    /** Reduces the name of a column to its letters and digits, in lower case. */
    static String plainName(String name) {
        StringBuilder plain = new StringBuilder();
        name.toLowerCase(Locale.ROOT)
                .codePoints()
                .filter(Character::isLetterOrDigit)
                .forEach(plain::appendCodePoint);
        return plain.toString();
    }
}
