package org.parasift.classify.internal.text;

import org.parasift.features.internal.text.Chars;

/** Finds the ends of English sentences without allocating, including ends that lack the following space. */
public final class SentenceEnds {
    public static final String CLOSERS = "\"”’')]";

    private SentenceEnds() {}

    /** Returns the exclusive end of the sentence that starts at {@code from}, or the text's length. */
    public static int next(String text, int from) {
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c == '.' && !isAbbreviation(text, i)) || c == '!' || c == '?') {
                int end = i + 1;
                while (end < text.length() && CLOSERS.indexOf(text.charAt(end)) >= 0) {
                    end++;
                }
                // said. The      said.The      but not: 3.5      example.org
                if (end + 1 < text.length()
                        && (text.charAt(end) == ' '
                                ? !Chars.isLower(text.charAt(end + 1))
                                : Chars.isUpper(text.charAt(end)))) {
                    return end;
                }
            }
        }
        return text.length();
    }

    /** Returns whether the text before {@code end} finishes with sentence punctuation. */
    public static boolean isTerminated(String text, int end) {
        int last = lastBefore(text, end, CLOSERS);
        return last > 0 && ".!?".indexOf(text.charAt(last)) >= 0 && text.charAt(last - 1) != '.';
    }

    /** Returns the offset of the last character before {@code end} that is not a closing quote or bracket. */
    public static int lastBefore(String text, int end, String closers) {
        int last = end - 1;
        while (last > 0 && closers.indexOf(text.charAt(last)) >= 0) {
            last--;
        }
        return last;
    }

    /** Returns whether the period at {@code dot} follows an initial or a short title, as in "U.S." or "Gen.". */
    public static boolean isAbbreviation(String text, int dot) {
        int start = dot;
        while (start > 0 && dot - start < 4 && Chars.isLetter(text.charAt(start - 1))) {
            start--;
        }
        int letters = dot - start;
        return letters > 0
                && text.charAt(dot) == '.'
                && (letters == 1
                        || (letters < 4 && Chars.isUpper(text.charAt(start)) && Chars.isLower(text.charAt(dot - 1))));
    }
}
