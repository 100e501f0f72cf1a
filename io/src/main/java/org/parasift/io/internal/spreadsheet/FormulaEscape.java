package org.parasift.io.internal.spreadsheet;

import java.util.regex.Pattern;

/**
 * Converts between a value and a CSV or TSV cell that a spreadsheet shows as text. No value is lost on the way back.
 *
 * <pre>
 * =1+1   =>   '=1+1          -1.5   =>   -1.5
 * '=1+1  =>   ''=1+1         'Tis   =>   'Tis
 * </pre>
 */
public final class FormulaEscape {
    private static final String SIGNS = "=+-@＝＋－＠";

    /** Matches what starts with a sign, but is not evaluated: the sign alone, an id from standard input, or a number. */
    private static final Pattern HARMLESS =
            Pattern.compile(".|-:[0-9]++|[-+](?:[0-9]++(?:[.,][0-9]++)?+|[.,][0-9]++)(?:[eE][-+]?+[0-9]++)?+");

    private FormulaEscape() {}

    /** Returns the cell for a value. */
    public static String escape(String value) {
        return isFormula(value) || isEscaped(value) ? "'" + value : value;
    }

    /** Returns the value of a cell. */
    public static String unescape(String cell) {
        return isEscaped(cell) ? cell.substring(1) : cell;
    }

    /** Returns whether a spreadsheet may evaluate a cell. */
    public static boolean isFormula(String cell) {
        return hasSign(cell, 0) && !HARMLESS.matcher(cell).matches();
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
