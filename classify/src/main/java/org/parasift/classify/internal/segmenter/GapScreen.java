package org.parasift.classify.internal.segmenter;

import org.parasift.classify.internal.weights.LinearWeights;
import org.parasift.features.text.Chars;

/**
 * Recognizes a paragraph that needs no division, without scoring its gaps. Owned by one thread.
 *
 * <p>It reads only the first words and those around the ends of sentences, and adds up four of the gap model's weights
 * at each gap. Few paragraphs pass, but nearly all of those in which the whole model finds attached boilerplate.
 */
final class GapScreen {
    /** No character between ASCII and this one ends a sentence. */
    private static final char FIRST_OTHER_TERMINATOR = '։';

    // The columns of the gap model.
    private static final int OPENS = 1;
    private static final int CLOSES = 2;

    private final GapModel model;
    private final int headWords;
    private final Words words = new Words();
    private final long[] keys = new long[GapFeatures.SCREENED];
    private final long[] rows = new long[GapFeatures.SCREENED];
    private final char[] chars;
    private int length;

    /** Creates a screen for boilerplate of up to {@code headWords} words at the start of a text of bounded length. */
    GapScreen(GapModel model, int headWords, int maxLength) {
        this.model = model;
        this.headWords = headWords;
        this.chars = new char[maxLength];
    }

    /** Returns whether a text may have boilerplate at its start or after a sentence, or has sentences without a space. */
    boolean mayNeedDivision(String text) {
        length = text.length();
        text.getChars(0, length, chars, 0);
        boolean found = mayHaveHead(text);
        for (int at = nextTerminator(0); !found && at < length - 1; at = nextTerminator(wordEnd(at))) {
            found = mayHaveTail(text, at);
        }
        words.release();
        return found;
    }

    private boolean mayHaveHead(String text) {
        int last = lastPossibleStart();
        words.open(text, 0, last == 0 ? 0 : wordEnd(last));
        for (int word = 1; word < words.size(); word++) {
            if (words.mayStartParagraph(word)) {
                GapFeatures.closingKeys(words, word, keys);
                if (sum(CLOSES) > 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Finds the last capital in the first words, or anything else but a small letter at the start of one. */
    private int lastPossibleStart() {
        int last = 0;
        for (int at = 1, spaces = 0; at < length && spaces <= headWords; at++) {
            char c = chars[at];
            if (c == ' ') {
                spaces++;
            } else if ((c < 'a' || c > 'z') && (chars[at - 1] == ' ' || Chars.isUpper(c))) {
                last = at;
            }
        }
        return last;
    }

    /** Reads the word around a sentence mark, and the next two. */
    private boolean mayHaveTail(String text, int mark) {
        int start = mark;
        while (start > 0 && chars[start - 1] != ' ') {
            start--;
        }
        int wordEnd = wordEnd(mark);
        // A straight quote at the end of the word closes a quotation that began earlier.
        words.open(text, start, wordEnd(wordEnd(wordEnd)), chars[wordEnd - 1] == '"' && chars[start] != '"');
        for (int word = 1; word < words.size() && words.end(word - 1) <= wordEnd; word++) {
            if (words.endsSentence(word - 1)) {
                GapFeatures.openingKeys(words, word, keys);
                if (words.spacesBefore(word) == 0 || sum(OPENS) > 0) {
                    return true;
                }
            }
        }
        return false;
    }

    private int nextTerminator(int from) {
        for (int at = from; at < length; at++) {
            char c = chars[at];
            if (c == '.' || c == '?' || c == '!' || (c >= FIRST_OTHER_TERMINATOR && Words.isTerminator(c))) {
                return at;
            }
        }
        return length;
    }

    /** Returns the end of the word at an offset, or of the next word if a space is there. */
    private int wordEnd(int from) {
        int end = from;
        while (end < length && chars[end] == ' ') {
            end++;
        }
        while (end < length && chars[end] != ' ') {
            end++;
        }
        return end;
    }

    private float sum(int column) {
        LinearWeights weights = model.weights();
        weights.table().rows(keys, rows);
        float sum = 0;
        for (long row : rows) {
            sum += weights.weight((int) row, column);
        }
        return sum;
    }
}
