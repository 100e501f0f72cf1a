package org.parasift.features.internal.text;

import java.util.Arrays;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokens;

/**
 * Counts the characters, words and punctuation that make up a paragraph's shape, in one pass over its characters and
 * one over its words. The fields describe the last paragraph read. Reusable and not thread-safe.
 */
public final class ShapeCounter {
    /** The maximum length of a label such as {@code PHOTO CREDIT:}, including its colon. */
    private static final int LABEL = 60;

    private static final int BATCH = 1024;

    /** The action for each character. About 90% of text, a-z and spaces, needs none. */
    private static final byte[] ACTION = new byte[Character.MAX_VALUE + 1];

    private static final byte NOTHING = 0;
    private static final byte CAPITAL = 1;
    private static final byte DIGIT = 2;
    private static final byte MARK = 3;
    private static final byte OTHER_SPACE = 4;
    private static final byte POINT = 5;
    private static final byte SENTENCE_MARK = 6;
    private static final byte QUOTE = 7;
    private static final byte OPEN_BRACKET = 8;
    private static final byte CLOSED_BRACKET = 9;
    private static final byte COLON = 10;
    private static final byte AT_SIGN = 11;
    private static final byte BEYOND_ASCII = 12;

    static {
        for (char c = 0; c < 0x80; c++) {
            ACTION[c] = Chars.isSpace(c) ? OTHER_SPACE : MARK;
        }
        Arrays.fill(ACTION, 'a', 'z' + 1, NOTHING);
        ACTION[' '] = NOTHING;
        Arrays.fill(ACTION, 'A', 'Z' + 1, CAPITAL);
        Arrays.fill(ACTION, '0', '9' + 1, DIGIT);
        ACTION['.'] = POINT;
        ACTION['!'] = SENTENCE_MARK;
        ACTION['?'] = SENTENCE_MARK;
        ACTION['"'] = QUOTE;
        ACTION['('] = OPEN_BRACKET;
        ACTION['['] = OPEN_BRACKET;
        ACTION[')'] = CLOSED_BRACKET;
        ACTION[']'] = CLOSED_BRACKET;
        ACTION[':'] = COLON;
        ACTION['@'] = AT_SIGN;
        Arrays.fill(ACTION, 0x80, ACTION.length, BEYOND_ASCII);
    }

    /** The positions of the characters that need an action. */
    private final int[] places = new int[BATCH];

    public int sentences;
    public int capitals;
    public int digits;
    /** Characters other than letters, digits and whitespace. */
    public int marks;
    /** Characters in brackets. */
    public int inBrackets;
    /** Characters in words. */
    public int wordChars;
    /** Capitalized words, excluding the paragraph's first word. */
    public int titleWords;
    /** Upper-case words. */
    public int capitalWords;

    public int numberWords;
    public int stopWords;
    /** Words that address the reader. */
    public int youWords;
    /** Words in a label, the text before an early colon. */
    public int labelWords;
    /** True if the label is in upper case: {@code PHOTO CREDIT:}. */
    public boolean labelCapitals;
    /** A URL, email address or handle. */
    public boolean address;
    /** A time of day, such as 7:30. */
    public boolean time;
    /** A number from 1900 to 2099. */
    public boolean year;
    /** A capitalized word that is typical of picture credits. */
    public boolean credit;
    /** A quotation that starts or ends in another paragraph. */
    public boolean openQuote;
    /** Sentence punctuation and a closing quote at the end. */
    public boolean endsInQuote;
    /** Missing spaces between words: {@code readMore}. */
    public int gluedWords;
    /** Characters of headlines that the site inserted into a sentence; see {@link #insertedHeadlines}. */
    public int insertedChars;

    public void read(ArticleText text, Vocabulary vocabulary, int paragraph) {
        readChars(text.chars(), text.start(paragraph), text.end(paragraph));
        readWords(text, vocabulary, paragraph);
    }

    private void readChars(char[] text, int start, int end) {
        sentences = 0;
        capitals = 0;
        digits = 0;
        marks = 0;
        inBrackets = 0;
        gluedWords = 0;
        time = false;
        address = false;
        boolean straightOpen = false;
        int curlyOpen = 0;
        int bracket = -1;
        int colon = -1;
        boolean more = false;
        for (int from = start; from < end; from += BATCH) {
            int count = places(text, from, Math.min(end, from + BATCH));
            for (int k = 0; k < count; k++) {
                int i = places[k];
                char c = text[i];
                int action = ACTION[c];
                marks += action >= POINT && action < BEYOND_ASCII ? 1 : 0;
                switch (action) {
                    case CAPITAL -> {
                        capitals++;
                        gluedWords += i > start && i + 1 < end && isSmall(text[i - 1]) && isSmall(text[i + 1]) ? 1 : 0;
                        more |= isMore(text, i, end);
                    }
                    case DIGIT -> digits++;
                    case MARK -> marks++;
                    case POINT -> {
                        sentences += endsSentence(text, i, end) ? 1 : 0;
                        address |=
                                follows(text, i, end, ".com") || (i >= start + 3 && follows(text, i - 3, end, "www."));
                    }
                    case SENTENCE_MARK -> sentences += endsSentence(text, i, end) ? 1 : 0;
                    case QUOTE -> straightOpen = !straightOpen;
                    case OPEN_BRACKET -> bracket = bracket < 0 ? i : bracket;
                    case CLOSED_BRACKET -> {
                        inBrackets += bracket < 0 ? 0 : i + 1 - bracket;
                        bracket = -1;
                    }
                    case COLON -> {
                        colon = colon < 0 ? i : colon;
                        time |= i > start
                                && i + 2 < end
                                && isDigit(text[i - 1])
                                && isDigit(text[i + 1])
                                && isDigit(text[i + 2]);
                        address |= follows(text, i, end, "://");
                    }
                    case AT_SIGN -> address |= i + 1 < end && Chars.isLetterOrDigit(text[i + 1]);
                    case BEYOND_ASCII -> {
                        if (c >= '\u2010' && c <= '\u2027') { // the common case: dashes, quotes and ellipses
                            marks++;
                            curlyOpen += c == '“' ? 1 : c == '”' ? -1 : 0;
                        } else if (Chars.isLetterOrDigit(c)) {
                            capitals += Chars.isUpper(c) ? 1 : 0;
                        } else {
                            marks += Chars.isSpace(c) ? 0 : 1;
                        }
                    }
                    default -> {}
                }
            }
        }
        insertedChars = more ? insertedHeadlines(text, start, end) : 0;
        openQuote = straightOpen || curlyOpen != 0;
        endsInQuote =
                end - start >= 2 && (text[end - 1] == '"' || text[end - 1] == '”') && ".!?".indexOf(text[end - 2]) >= 0;
        readLabel(text, start, colon);
    }

    /** Finds the characters that need an action, at most {@value #BATCH}, without an unpredictable branch. */
    private int places(char[] text, int from, int to) {
        int count = 0;
        for (int i = from; i < to; i++) {
            places[count] = i;
            count += (ACTION[text[i]] + 0xF) >>> 4;
        }
        return count;
    }

    /** Tests whether a space or the end follows a mark before any letter, digit or other sentence punctuation. */
    private static boolean endsSentence(char[] text, int mark, int end) {
        for (int i = mark + 1; i < end; i++) {
            char c = text[i];
            if (c == ' ') {
                return true;
            }
            if (c == '.' || c == '!' || c == '?' || Chars.isLetterOrDigit(c)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Counts the characters of headlines that some sites insert between a name and the word MORE: <i>Sen. Tim Kaine
     * Timothy KaineHouse expects a vote … MORE (D-Va.) spoke.</i>
     */
    private static int insertedHeadlines(char[] text, int start, int end) {
        int chars = 0;
        int from = -1;
        for (int i = start + 1; i < end; i++) {
            boolean mc = text[i - 1] == 'c' && i - 2 >= start && text[i - 2] == 'M';
            if (isMore(text, i, end)) {
                chars += from < 0 ? 0 : i - from;
                from = -1;
            } else if (from < 0 && isSmall(text[i - 1]) && !mc && (Chars.isUpper(text[i]) || isDigit(text[i]))) {
                from = i;
            }
        }
        return chars;
    }

    /** Tests for the word MORE in upper case. */
    private static boolean isMore(char[] text, int at, int end) {
        return follows(text, at, end, "more")
                && Chars.isUpper(text[at])
                && Chars.isUpper(text[at + 3])
                && (at + 4 == end || !Chars.isUpper(text[at + 4]));
    }

    private void readLabel(char[] text, int start, int colon) {
        labelWords = 0;
        labelCapitals = false;
        if (colon <= start || colon - start >= LABEL) {
            return;
        }
        boolean small = false;
        boolean capital = false;
        for (int i = start; i < colon; i++) {
            boolean begins = i == start || Character.isWhitespace(text[i - 1]);
            labelWords += begins && !Character.isWhitespace(text[i]) ? 1 : 0;
            small |= Chars.isLower(text[i]);
            capital |= Chars.isUpper(text[i]);
        }
        labelCapitals = capital && !small;
    }

    private void readWords(ArticleText text, Vocabulary vocabulary, int paragraph) {
        wordChars = 0;
        titleWords = 0;
        capitalWords = 0;
        numberWords = 0;
        stopWords = 0;
        youWords = 0;
        year = false;
        credit = false;
        char[] chars = text.chars();
        Tokens tokens = text.tokens();
        int first = text.firstToken(paragraph);
        int last = text.endToken(paragraph);
        for (int i = first; i < last; i++) {
            int start = tokens.start(i);
            int end = tokens.end(i);
            int lists = vocabulary.lists(vocabulary.at(i));
            wordChars += end - start;
            if (tokens.kind(i) == TokenKind.NUMBER) {
                numberWords++;
                year |= end - start == 4 && (follows(chars, start, end, "19") || follows(chars, start, end, "20"));
                continue;
            }
            stopWords += lists & WordLists.STOP;
            youWords += (lists & WordLists.YOU) / WordLists.YOU;
            int capitalized = Chars.countUpper(chars[start]);
            titleWords += i > first ? capitalized : 0;
            capitalWords += Math.min(end - start - 1, capitalized & Chars.countUpper(chars[end - 1]));
            credit |= (lists & capitalized * WordLists.CREDIT) != 0;
        }
    }

    private static boolean follows(char[] text, int at, int end, String what) {
        if (at < 0 || at + what.length() > end) {
            return false;
        }
        for (int i = 0; i < what.length(); i++) {
            char c = text[at + i];
            if ((c >= 'A' && c <= 'Z' ? c | 0x20 : c) != what.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSmall(char c) {
        return c >= 'a' && c <= 'z';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
