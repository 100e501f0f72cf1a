package org.parasift.classify.internal.parts.segmenter;

import org.parasift.features.internal.text.Chars;

/** Follows the double quotation marks of a text from its start, even where the spaces around them are missing. */
final class QuotationMarks {
    /** The characters that are searched for the end of a quotation. */
    private static final int LONGEST_QUOTATION = 2000;

    private final String text;
    private int position;
    private boolean isOpen;

    QuotationMarks(String text) {
        this.text = text;
    }

    /** Returns whether a quotation is open before an offset. The offsets of successive calls must not decrease. */
    boolean isOpenAt(int offset) {
        for (; position < offset; position++) {
            isOpen = isMark(position) ? opens(position, isOpen) : isOpen;
        }
        return isOpen;
    }

    /** Continues at the start of a paragraph. */
    void restartAt(int offset) {
        position = offset;
        isOpen = false;
    }

    /** Returns whether a quotation encloses a range. One of several paragraphs opens each again, and encloses no gap. */
    boolean encloses(int from, int to) {
        if (!isOpenAt(from)) {
            return false;
        }
        for (int at = from; at < Math.min(text.length(), from + LONGEST_QUOTATION); at++) {
            if (isMark(at)) {
                return at >= to - 1 && !opens(at, true);
            }
        }
        return true;
    }

    /** Returns the offset of the last mark in a range, or -1. */
    int last(int from, int to) {
        int at = to - 1;
        while (at >= from && !isMark(at)) {
            at--;
        }
        return at < from ? -1 : at;
    }

    private boolean isMark(int at) {
        char c = text.charAt(at);
        return c == '"' || c == '“' || c == '”';
    }

    private boolean opens(int at, boolean isInQuotation) {
        if (text.charAt(at) != '"') {
            return text.charAt(at) == '“';
        }
        if (at == 0 || Chars.isSpace(text.charAt(at - 1))) {
            return true;
        }
        return !isInQuotation && at + 1 < text.length() && Chars.isLetter(text.charAt(at + 1));
    }
}
