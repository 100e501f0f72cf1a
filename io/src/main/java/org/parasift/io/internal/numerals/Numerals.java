package org.parasift.io.internal.numerals;

import java.util.regex.Pattern;

/** Writes numerals as Unicode superscripts and subscripts, so that plain text keeps 60² apart from 602. */
public final class Numerals {
    /** The maximum length of an exponent, an index or a note's mark. */
    public static final int MAX_LENGTH = 16;

    private static final Pattern NUMERAL = Pattern.compile("(?!.*\\p{L}{2})[^\\[(]*\\d.*");

    private Numerals() {}

    /** Returns whether a mark is short and has a digit, but neither a word nor a bracket that already sets it apart. */
    public static boolean isNumeral(String mark) {
        return mark.length() <= MAX_LENGTH && NUMERAL.matcher(mark).matches();
    }

    /** Returns whether a numeral next to this character would become part of a number or fraction. */
    public static boolean isPartOfFigure(char neighbour) {
        return Character.isDigit(neighbour) || neighbour == '/' || neighbour == '⁄';
    }

    /** Replaces digits and signs with superscripts. */
    public static String raise(String text) {
        return translate(text, "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻");
    }

    /** Replaces digits and signs with subscripts. */
    public static String lower(String text) {
        return translate(text, "₀₁₂₃₄₅₆₇₈₉₊₋₋₋");
    }

    private static String translate(String text, String forms) {
        char[] chars = text.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            int index = "0123456789+-−–".indexOf(chars[i]);
            chars[i] = index < 0 ? chars[i] : forms.charAt(index);
        }
        return new String(chars);
    }
}
