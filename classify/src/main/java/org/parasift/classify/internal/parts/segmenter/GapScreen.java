package org.parasift.classify.internal.parts.segmenter;

import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.text.Punctuation;
import org.parasift.classify.internal.text.units.Gap;
import org.parasift.features.internal.text.Chars;

/**
 * Recognizes a paragraph that needs no division, without scoring all its gaps. Owned by one thread.
 *
 * <p>It reads only the first words and those around the ends of sentences, and adds up a few of the gap model's weights at
 * each gap. Most sentences are rejected by their first word. Where the sum is high, the whole model scores the gap from the
 * words nearby. Few paragraphs pass, but nearly all of those that have attached boilerplate.
 */
final class GapScreen {
    // The columns of the gap model.
    private static final int OPENS = 1;
    private static final int CLOSES = 2;

    /** The characters on each side of a gap that usually hold the words which the model reads. */
    private static final int CONTEXT = 32;

    /** A gap may miss the margin by this much, because its score depends a little on the rest of the paragraph. */
    private static final double TOLERANCE = 1.5;

    // Below these weights, the first word of a paragraph or of a later sentence shows that it is story, as "But" does.
    private static final float STORY_PARAGRAPH_WORD = -2;
    private static final float STORY_SENTENCE_WORD = -1;

    // The same for the first two words, such as "He said".
    private static final float STORY_PARAGRAPH = -3;
    private static final float STORY_SENTENCE = -1.5f;

    /** Above this sum of weights, the whole model scores a gap. */
    private static final float SUSPECT = 0.5f;

    private final GapModel model;
    private final GapModel.Scorer scorer;
    private final double threshold;
    private final double breakThreshold;
    private final int headWords;

    /** The text, followed by a space. */
    private final char[] chars;

    private int length;

    /** The offset after the word that {@link #readWord} read last. */
    private int position;

    /** Creates a screen for boilerplate of up to {@code headWords} words at the start of a text of bounded length. */
    GapScreen(GapModel model, Segmenter.Margins margins, int headWords, int maxLength) {
        this.model = model;
        this.scorer = model.scorer();
        this.threshold = margins.attached() - TOLERANCE;
        this.breakThreshold = Math.min(margins.sentence(), margins.unpunctuated()) - TOLERANCE;
        this.headWords = headWords;
        this.chars = new char[maxLength + 1];
    }

    /** Returns whether a text may have boilerplate at its start or after a sentence, or has sentences without a space. */
    boolean mayNeedDivision(String text) {
        length = text.length();
        text.getChars(0, length, chars, 0);
        chars[length] = ' ';
        LinearWeights weights = model.weights();
        for (int mark = nextTerminator(0); mark < length - 1; mark = nextTerminator(mark + 1)) {
            int end = mark + 1;
            while (chars[end] != ' ' && Words.isCloser(chars[end])) {
                end++;
            }
            if (Chars.isSpace(chars[end]) ? end < length && mayOpen(text, end, weights) : isGlued(mark, end)) {
                return true;
            }
        }
        return mayHaveHead(text, weights);
    }

    private int nextTerminator(int from) {
        return Punctuation.next(chars, from, length, Punctuation.TERMINATOR);
    }

    // said.The      said.“We      。他      but not: U.S.      3.5      example.org
    private boolean isGlued(int mark, int next) {
        return Chars.isUpper(chars[next])
                ? chars[mark] != '.' || next > mark + 1 || chars[next + 1] != '.'
                : chars[mark] >= '。' || Words.isOpener(chars[next]) || chars[next - 1] == '"';
    }

    /** Tests the gap after a sentence by its last word and the next two. */
    private boolean mayOpen(String text, int end, LinearWeights weights) {
        position = end;
        long first = readWord();
        float sum = weights.weightOf(GapFeatures.wordAfter(first), OPENS);
        // The model knows a credit such as (Xinhua/Wu Yue) only by its shape.
        boolean mayBeCredit = chars[end + 1] == '(';
        if (sum < STORY_SENTENCE_WORD && !mayBeCredit) {
            return false;
        }
        boolean isPlain = Chars.isLower(chars[position - 1]);
        long second = readWord();
        sum += weights.weightOf(GapFeatures.twoAfter(first, second), OPENS);
        if (isPlain) {
            sum += weights.weightOf(GapFeatures.secondAfter(second, Words.CAPITALIZED_SHAPE), OPENS);
        }
        if (sum < STORY_SENTENCE) {
            return false;
        }
        position = end;
        while (position > 0 && !Chars.isSpace(chars[position - 1])) {
            position--;
        }
        sum += weights.weightOf(GapFeatures.wordBefore(readWord()), OPENS);
        return (sum > SUSPECT || mayBeCredit) && isEdge(text, Math.max(0, end - CONTEXT), end, OPENS);
    }

    /** Tests each gap among the first words by the word on each side, and by the first two of the sentence. */
    private boolean mayHaveHead(String text, LinearWeights weights) {
        position = 0;
        long before = readWord();
        if (weights.weightOf(GapFeatures.opening(before, false), CLOSES) < STORY_PARAGRAPH_WORD) {
            return false;
        }
        float opening = 0;
        boolean startsSentence = true;
        for (int word = 1; word <= headWords && position < length; word++) {
            int end = position;
            long after = readWord();
            if (startsSentence) {
                opening = weights.weightOf(GapFeatures.opening(before, false), CLOSES)
                        + weights.weightOf(GapFeatures.twoOpening(before, after), CLOSES);
                if (word == 1 && opening < STORY_PARAGRAPH) {
                    return false;
                }
            }
            startsSentence = Words.isTerminator(chars[end - 1]);
            if (startsSentence || chars[end] != ' ' || !Chars.isLower(chars[end + 1])) {
                float sum = opening
                        + weights.weightOf(GapFeatures.wordBefore(before), CLOSES)
                        + weights.weightOf(GapFeatures.wordAfter(after), CLOSES);
                if (sum > SUSPECT && isEdge(text, 0, end, CLOSES)) {
                    return true;
                }
            }
            before = after;
        }
        return false;
    }

    /** Returns the hash that {@link Words} usually gives the next word, or 0 if there is none. */
    private long readWord() {
        char[] buffer = chars;
        int start = position;
        while (start < length && Chars.isSpace(buffer[start])) {
            start++;
        }
        long hash = 0;
        int at = start;
        for (char c = buffer[at]; c != ' '; c = buffer[++at]) {
            if (c >= 'a' && c <= 'z') {
                hash = Words.appendLetter(hash, c);
            } else if (at > start && endsWord(at)) {
                break;
            } else {
                hash = Words.append(hash, c);
            }
        }
        position = at;
        return hash;
    }

    // more|The      AFP|The      2024|“We      but not: anti-Nato      U.S.      NGOs
    private boolean endsWord(int at) {
        char previous = chars[at - 1];
        if (!Chars.isUpper(chars[at]) && !Words.isOpener(chars[at])) {
            return Chars.isSpace(chars[at]);
        }
        if (Chars.isUpper(previous) && Chars.isUpper(chars[at])) {
            return Chars.isLower(chars[at + 1]) && chars[at + 1] != 's';
        }
        return previous != '.' && previous != '"' && !Words.isConnector(previous);
    }

    /** Scores the gap at an offset from the words since {@code from}, and tests whether boilerplate may open or close there. */
    private boolean isEdge(String text, int from, int end, int column) {
        Words words = scorer.words();
        // A straight quote before the gap closes a quotation that began earlier.
        words.open(text, from, Math.min(length, end + CONTEXT), text.indexOf('"', from) == end - 1);
        for (int word = 1; word < words.size(); word++) {
            if (words.start(word) >= end) {
                Gap gap = scorer.before(word, false);
                return (column == OPENS ? gap.opens() : gap.closes()) >= threshold && gap.lineBreak() >= breakThreshold;
            }
        }
        return true;
    }
}
