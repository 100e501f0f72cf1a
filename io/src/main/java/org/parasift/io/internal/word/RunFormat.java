package org.parasift.io.internal.word;

import org.parasift.io.internal.numerals.Numerals;

/**
 * The formatting that changes what a run of text means, and how plain text shows it.
 *
 * <pre>
 * 60 and a raised 2        60²
 * 4 and a raised th        4th
 * CO and a lowered 2       CO2
 * a struck-out 12 and 15   ~~12~~15
 * </pre>
 */
record RunFormat(Position position, boolean struck) {
    static final RunFormat PLAIN = new RunFormat(Position.BASELINE, false);

    /** An e is left out because it ends French ordinals, and a q because Unicode has no widely supported form. */
    private static final String LETTERS = "abcdfghijklmnoprstuvwxyz";

    private static final String RAISED_LETTERS = "ᵃᵇᶜᵈᶠᵍʰⁱʲᵏˡᵐⁿᵒᵖʳˢᵗᵘᵛʷˣʸᶻ";

    /** The vertical position of a run. */
    enum Position {
        BASELINE,
        SUPERSCRIPT,
        /** Moved up without being a superscript, which may be mere layout. */
        RAISED,
        SUBSCRIPT;

        /** Converted PDF files move ordinary text by a point or so. */
        private static final int MIN_HALF_POINTS = 4;

        /** Returns the position of a run that is moved up by this distance, or down if it is negative. */
        static Position ofOffset(double halfPoints) {
            if (Math.abs(halfPoints) < MIN_HALF_POINTS) {
                return BASELINE;
            }
            return halfPoints > 0 ? RAISED : SUBSCRIPT;
        }
    }

    /** Returns the plain text of a run between two characters. A space stands for the edge of the paragraph. */
    String write(String run, char before, char after) {
        String words = run.strip();
        if (words.isEmpty() || equals(PLAIN)) {
            return run;
        }
        int start = run.indexOf(words.charAt(0));
        int end = start + words.length();
        String placed = place(words, start == 0 ? before : ' ', end == run.length() ? after : ' ');
        return run.substring(0, start) + (struck ? "~~" + placed + "~~" : placed) + run.substring(end);
    }

    private String place(String words, char before, char after) {
        boolean touchesFigure = (Numerals.isPartOfFigure(before) && beginsWithNumeral(words))
                || (Numerals.isPartOfFigure(after) && Character.isDigit(words.charAt(words.length() - 1)));
        return switch (position) {
            case BASELINE -> words;
            case SUPERSCRIPT -> raise(words, before, touchesFigure);
            case RAISED ->
                touchesFigure || !Character.isWhitespace(before) ? raise(words, before, touchesFigure) : words;
            case SUBSCRIPT -> touchesFigure ? Numerals.lower(words) : words;
        };
    }

    private static boolean beginsWithNumeral(String words) {
        return Character.isDigit(words.charAt(0)) || Numerals.isNumeral(words);
    }

    private static String raise(String words, char before, boolean touchesFigure) {
        // After a figure, a letter would read as a unit or factor: 5m, 2n.
        int letter = words.length() == 1 && Character.isDigit(before) ? LETTERS.indexOf(words) : -1;
        if (letter >= 0) {
            return RAISED_LETTERS.substring(letter, letter + 1);
        }
        return touchesFigure || (before != '[' && Numerals.isNumeral(words)) ? Numerals.raise(words) : words;
    }
}
