package org.parasift.io.internal.spreadsheet;

import java.util.regex.Pattern;

/**
 * Converts between a value and a CSV or TSV cell that a spreadsheet shows as text. No value is lost on the way back.
 *
 * <pre>
 * =1+1   =>   '=1+1          -1.5   =>   -1.5
 * -1+1   =>   '-1+1          -3.5%  =>   -3.5%
 * '=1+1  =>   ''=1+1         'Tis   =>   'Tis
 * </pre>
 */
public final class FormulaEscape {
    private static final String SIGNS = "=+-@＝＋－＠";

    private static final String SPACE = "[ \u00A0\u2009\u202F]";

    /** A separator and a group of digits, as in 1,234 or 1 234 or 1'234, or the first group of India's 1,23,456. */
    private static final String GROUP = "(?:[.,'’]|" + SPACE + ")\\d{3}(?!\\d)|,\\d\\d(?=,)";

    private static final String NUMBER =
            "(?:\\d++(?:" + GROUP + "){0,9}+(?:[.,]\\d++)?+|[.,]\\d++)(?:[eE][-+]?+\\d++)?+";

    /** A number with at most one currency symbol or percent sign. It can name no cell and no function. */
    private static final String AMOUNT =
            "\\p{Sc}" + SPACE + "?" + NUMBER + "|" + NUMBER + "(?:" + SPACE + "?[%‰\\p{Sc}])?";

    /** Matches what starts with a sign, but is not evaluated: the sign alone, an id from standard input, or an amount. */
    private static final Pattern HARMLESS = Pattern.compile(".|-:\\d++|[-+](?:" + AMOUNT + ")");

    private FormulaEscape() {}

    /** Returns the cell for a value. */
    public static String escape(String value) {
        return isFormula(value) || isEscaped(value) ? "'" + value : value;
    }

    /** Returns the value of a cell. An apostrophe before any sign is removed, even if the cell did not need it. */
    public static String unescape(String cell) {
        return isEscaped(cell) ? cell.substring(1) : cell;
    }

    /** Returns whether a spreadsheet may evaluate a cell. */
    public static boolean isFormula(String cell) {
        return hasSign(cell, 0) && !HARMLESS.matcher(cell).matches();
    }

    /** Returns whether a spreadsheet that splits at another separator would find a formula, as in {@code Talks;=1+1}. */
    public static boolean hidesFormula(String value) {
        for (char other : new char[] {';', ',', '\t'}) {
            for (int at = value.indexOf(other); at >= 0 && at + 1 < value.length(); at = value.indexOf(other, at + 1)) {
                if ("=+-@".indexOf(value.charAt(at + 1)) >= 0) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isEscaped(String cell) {
        int apostrophes = 0;
        while (cell.startsWith("'", apostrophes)) {
            apostrophes++;
        }
        return apostrophes > 0 && hasSign(cell, apostrophes);
    }

    /** Looks past whitespace, which some spreadsheets trim. */
    private static boolean hasSign(String cell, int from) {
        int at = from;
        while (at < cell.length() && cell.charAt(at) <= ' ') {
            at++;
        }
        return at < cell.length() && SIGNS.indexOf(cell.charAt(at)) >= 0;
    }
}
