package org.parasift.features.internal.text;

/**
 * Describes how each paragraph starts and ends, its length, and whether it looks like a headline. Reusable and not
 * thread-safe.
 */
public final class ParagraphLayout {
    public enum Ending {
        /** A period, question mark or exclamation mark, optionally followed by a closing quote or bracket. */
        SENTENCE,
        /** A closing quote or bracket without sentence punctuation before it. */
        QUOTE,
        COLON,
        COMMA,
        /** Three periods or the ellipsis character. */
        ELLIPSIS,
        DASH,
        LETTER,
        DIGIT,
        OTHER
    }

    public enum Beginning {
        UPPER,
        LOWER,
        DIGIT,
        QUOTE,
        /** A bullet, dash, asterisk, arrow or similar symbol. */
        BULLET,
        OTHER
    }

    private static final int HEADLINE_WORDS = 25;
    private static final int PROSE_WORDS = 15;

    private static final Ending[] ENDINGS = Ending.values();
    private static final Beginning[] BEGINNINGS = Beginning.values();

    private byte[] beginning = new byte[64];
    private byte[] ending = new byte[64];
    private int[] words = new int[64];
    private int[] proseBefore = new int[65];
    private boolean[] headline = new boolean[64];

    public void read(ArticleText text) {
        int paragraphs = text.paragraphs();
        beginning = Buffers.fit(beginning, paragraphs);
        ending = Buffers.fit(ending, paragraphs);
        words = Buffers.fit(words, paragraphs);
        proseBefore = Buffers.fit(proseBefore, paragraphs + 1);
        headline = Buffers.fit(headline, paragraphs);
        proseBefore[0] = 0;
        for (int p = 0; p < paragraphs; p++) {
            int start = text.start(p);
            int end = text.end(p);
            beginning[p] = (byte) beginningOf(text.chars(), start, end).ordinal();
            ending[p] = (byte) endingOf(text.chars(), start, end).ordinal();
            words[p] = text.endToken(p) - text.firstToken(p);
            headline[p] = !endsSentence(p) && words[p] <= HEADLINE_WORDS;
            proseBefore[p + 1] = proseBefore[p] + (endsSentence(p) && words[p] >= PROSE_WORDS ? 1 : 0);
        }
    }

    public Beginning beginning(int paragraph) {
        return BEGINNINGS[beginning[paragraph]];
    }

    public Ending ending(int paragraph) {
        return ENDINGS[ending[paragraph]];
    }

    /** Tests whether a paragraph ends with a period, question mark, exclamation mark or ellipsis. */
    public boolean endsSentence(int paragraph) {
        return ending(paragraph) == Ending.SENTENCE || ending(paragraph) == Ending.ELLIPSIS;
    }

    public int words(int paragraph) {
        return words[paragraph];
    }

    /** Counts the earlier paragraphs that have at least {@value #PROSE_WORDS} words and end like a sentence. */
    public int proseBefore(int paragraph) {
        return proseBefore[paragraph];
    }

    /** Tests whether a paragraph is short and does not end like a sentence. */
    public boolean headline(int paragraph) {
        return headline[paragraph];
    }

    private static Beginning beginningOf(char[] text, int start, int end) {
        if (start == end) {
            return Beginning.OTHER;
        }
        char c = text[start];
        if (Chars.isUpper(c)) {
            return Beginning.UPPER;
        }
        if (Chars.isLetter(c)) {
            return Beginning.LOWER;
        }
        if (Chars.isDigit(c)) {
            return Beginning.DIGIT;
        }
        if (isQuote(c)) {
            return Beginning.QUOTE;
        }
        return "•·●▪■◦*-–—>»→+|#".indexOf(c) >= 0 ? Beginning.BULLET : Beginning.OTHER;
    }

    private static Ending endingOf(char[] text, int start, int end) {
        int last = end - 1;
        while (last >= start && (isQuote(text[last]) || text[last] == ')' || text[last] == ']' || text[last] <= ' ')) {
            last--;
        }
        if (last < start) {
            return Ending.OTHER;
        }
        char c = text[last];
        if (c == '…' || (c == '.' && last - 2 >= start && text[last - 1] == '.' && text[last - 2] == '.')) {
            return Ending.ELLIPSIS;
        }
        if (c == '.' || c == '!' || c == '?') {
            return Ending.SENTENCE;
        }
        if (last < end - 1) {
            return Ending.QUOTE;
        }
        if (Chars.isLetter(c)) {
            return Ending.LETTER;
        }
        if (Chars.isDigit(c)) {
            return Ending.DIGIT;
        }
        if (c == ':') {
            return Ending.COLON;
        }
        if (c == ',' || c == ';') {
            return Ending.COMMA;
        }
        return c == '-' || c == '–' || c == '—' ? Ending.DASH : Ending.OTHER;
    }

    private static boolean isQuote(char c) {
        return c == '"' || c == '\'' || c == '´' || c == '`' || c == '«' || c == '»' || (c >= '‘' && c <= '‟');
    }
}
