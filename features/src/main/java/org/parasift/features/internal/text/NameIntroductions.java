package org.parasift.features.internal.text;

import org.parasift.token.TokenKind;

/**
 * Finds names that an article uses without introducing them. News gives a person's full name first and the surname
 * afterwards, so a bare surname, especially a speaker's, suggests text from another story. Famous names also appear
 * alone, so rare names count more. Reusable and not thread-safe.
 */
public final class NameIntroductions {
    /** The number of values that {@link #fill} writes. */
    private static final int NUMBERS = 3;

    private static final int RAREST = 0;
    private static final int COUNT = 1;
    private static final int RAREST_SPEAKER = 2;

    private float[] numbers = new float[64 * NUMBERS];

    public void find(ArticleText text, Vocabulary vocabulary, ContentWords content) {
        numbers = Buffers.zeroed(numbers, text.paragraphs() * NUMBERS);
        int paragraph = 0;
        for (int word = 0; word < vocabulary.size(); word++) {
            int token = vocabulary.firstToken(word);
            while (token >= text.endToken(paragraph)) {
                paragraph++;
            }
            if (isName(text, vocabulary, token) && content.isProse(paragraph)) {
                enter(text, vocabulary, paragraph, token, content.idfOf(word));
            }
        }
    }

    /**
     * Writes three features of the names that first appear in a paragraph as a single word: their highest idf, their
     * count, and the highest idf of a speaker.
     */
    public void fill(int paragraph, float[] into, int at) {
        System.arraycopy(numbers, paragraph * NUMBERS, into, at, NUMBERS);
    }

    /** Records the first occurrence of a capitalized word. */
    private void enter(ArticleText text, Vocabulary vocabulary, int paragraph, int token, float idf) {
        boolean begins = token == text.firstToken(paragraph);
        boolean ends = token + 1 == text.endToken(paragraph);
        if ((!begins && isName(text, vocabulary, token - 1) && touch(text, token - 1))
                || (!ends && isName(text, vocabulary, token + 1) && touch(text, token))) {
            return; // introduced in full
        }
        boolean opens = begins || ContentWords.beginsSentence(text.chars(), text.tokens(), token);
        boolean speaks = (!ends && isSpeech(vocabulary, token + 1)) || (!opens && isSpeech(vocabulary, token - 1));
        if ((opens && !speaks) || idf == 0) {
            return; // any word is capitalized at the start of a sentence
        }
        int at = paragraph * NUMBERS;
        numbers[at + RAREST] = Math.max(numbers[at + RAREST], idf);
        numbers[at + COUNT]++;
        numbers[at + RAREST_SPEAKER] =
                speaks ? Math.max(numbers[at + RAREST_SPEAKER], idf) : numbers[at + RAREST_SPEAKER];
    }

    private static boolean isName(ArticleText text, Vocabulary vocabulary, int token) {
        return text.tokens().kind(token) == TokenKind.WORD
                && Chars.isUpper(text.chars()[text.tokens().start(token)])
                && (vocabulary.lists(vocabulary.at(token)) & WordLists.STOP) == 0;
    }

    /** Tests whether exactly one space separates a token from the next. */
    private static boolean touch(ArticleText text, int token) {
        int end = text.tokens().end(token);
        return text.tokens().start(token + 1) == end + 1 && text.chars()[end] == ' ';
    }

    private static boolean isSpeech(Vocabulary vocabulary, int token) {
        return (vocabulary.lists(vocabulary.at(token)) & WordLists.SPEECH) != 0;
    }
}
