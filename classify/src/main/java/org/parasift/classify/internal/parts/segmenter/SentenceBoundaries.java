package org.parasift.classify.internal.parts.segmenter;

import java.util.List;
import org.parasift.classify.internal.text.lines.LineEnds;
import org.parasift.features.internal.text.Chars;

/** Tests whether punctuation certainly ends a sentence. Each test reads a bounded number of characters. */
public final class SentenceBoundaries {
    /** Words whose mark rarely ends a sentence. Initials and titles of up to three letters need no entry. */
    private static final List<String> LONG_ABBREVIATIONS = List.of(
            "Prof.", "Capt.", "Lieut.", "Supt.", "Sept.", "Calif.", "Corp.", "Dept.", "Univ.", " vs.", "Yahoo!");

    private static final String QUOTES = "\"“”„«»";

    /** The characters that are read before an offset to find a mark, its closing quotes and its word. */
    private static final int ENDING = 12;

    /** The characters that are searched for a quotation mark on each side of a gap. */
    private static final int QUOTATION = 300;

    private SentenceBoundaries() {}

    /** Returns whether the text before an offset ends with sentence punctuation, in any script. */
    public static boolean isTerminated(String text, int end) {
        return Words.endsSentence(text, Math.max(0, end - ENDING), end);
    }

    /** Returns whether that punctuation also does not belong to an abbreviation. */
    public static boolean endsSentence(String text, int end) {
        if (!isTerminated(text, end)) {
            return false;
        }
        String ending = text.substring(Math.max(0, end - ENDING), end);
        for (String abbreviation : LONG_ABBREVIATIONS) {
            if (ending.endsWith(abbreviation)) {
                return false;
            }
        }
        return !LineEnds.endsWithAbbreviation(ending);
    }

    /**
     * Returns whether a sentence ends at one offset, and neither a small letter nor the rest of a quotation follows at
     * another.
     */
    public static boolean isBetweenSentences(String text, int end, int nextStart) {
        return endsSentence(text, end)
                && !Chars.isLower(text.charAt(nextStart))
                && !isInQuotation(text, end, nextStart);
    }

    /** A quotation of several paragraphs opens each of them again, so this holds only within one. */
    private static boolean isInQuotation(String text, int end, int nextStart) {
        int before = findQuote(text, end - 1, -1);
        int after = findQuote(text, nextStart, 1);
        return before >= 0 && after >= 0 && isOpening(text, before) && !isOpening(text, after) && after > nextStart;
    }

    /** Returns whether a gap lies in quoted speech: a mark has opened it, and a later one closes or continues it. */
    static boolean isInSpeech(String text, int end, int nextStart) {
        int before = findQuote(text, end - 1, -1);
        return before >= 0
                && text.charAt(before) != '”'
                && isOpening(text, before)
                && findQuote(text, nextStart, 1) > nextStart;
    }

    /** Returns the offset of the nearest quotation mark in one direction within the line, or -1. */
    private static int findQuote(String text, int from, int step) {
        for (int at = from; at >= 0 && at < text.length() && Math.abs(at - from) < QUOTATION; at += step) {
            if (text.charAt(at) == '\n') {
                break;
            }
            if (QUOTES.indexOf(text.charAt(at)) >= 0) {
                return at;
            }
        }
        return -1;
    }

    /** Languages differ in the shapes of their marks, but an opening one follows a space. */
    private static boolean isOpening(String text, int quote) {
        return quote == 0 || Chars.isSpace(text.charAt(quote - 1));
    }
}
