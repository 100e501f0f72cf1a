package org.parasift.features.internal.cohesion;

import org.parasift.features.internal.hash.DistinctKeys;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.Buffers;
import org.parasift.features.internal.text.ContentWords;
import org.parasift.features.internal.text.LineKeys;
import org.parasift.features.internal.text.Vocabulary;
import org.parasift.token.Tokens;

/**
 * Finds text that appears in several paragraphs of an article: whole lines such as a repeated title, their first and
 * last words, trigrams, or the same content words in any order. Reusable and not thread-safe.
 */
public final class DuplicateText {
    /** The number of words in a paragraph's beginning or ending. */
    private static final int EDGE_WORDS = 2;

    /** Paragraphs with fewer content words are not compared by words. */
    private static final int MIN_WORDS = 3;

    private static final int BATCH = 512;

    private final int[] candidates = new int[BATCH];
    private final DistinctKeys lineNumbers = new DistinctKeys();
    /** The id of each paragraph's line, or -1 if it has no words. */
    private int[] line = new int[64];

    private int[] linesBefore = new int[64];
    private int[] lineCount = new int[64];
    private final DistinctKeys edgeNumbers = new DistinctKeys();
    private int[] beginning = new int[64];
    private int[] ending = new int[64];
    private int[] edgeCount = new int[128];
    private final DistinctKeys trigramNumbers = new DistinctKeys();
    private final ParagraphOverlap trigrams = new ParagraphOverlap();
    private final ParagraphOverlap words = new ParagraphOverlap();

    public void find(ArticleText text, Vocabulary vocabulary, ContentWords content) {
        int paragraphs = text.paragraphs();
        line = Buffers.fit(line, paragraphs);
        linesBefore = Buffers.fit(linesBefore, paragraphs);
        lineCount = Buffers.zeroed(lineCount, paragraphs);
        beginning = Buffers.fit(beginning, paragraphs);
        ending = Buffers.fit(ending, paragraphs);
        edgeCount = Buffers.zeroed(edgeCount, 2 * paragraphs);
        findLines(text);
        findEdges(text);
        findTrigrams(text, vocabulary);
        findWords(text, content);
    }

    /** Counts the earlier paragraphs that are the same line, treating all numbers as equal. */
    public int equalBefore(int paragraph) {
        return linesBefore[paragraph];
    }

    /** Counts the later paragraphs that are the same line, treating all numbers as equal. */
    public int equalAfter(int paragraph) {
        return line[paragraph] < 0 ? 0 : lineCount[line[paragraph]] - 1 - linesBefore[paragraph];
    }

    /** Counts the other paragraphs that start with the same two words, treating all numbers as equal. */
    public int sameBeginning(int paragraph) {
        return edgeCount[beginning[paragraph]] - 1;
    }

    /** Counts the other paragraphs that end with the same two words, treating all numbers as equal. */
    public int sameEnding(int paragraph) {
        return edgeCount[ending[paragraph]] - 1;
    }

    /** Returns the overlap between paragraphs in word trigrams. */
    public ParagraphOverlap trigrams() {
        return trigrams;
    }

    /** Returns the overlap between paragraphs in content words, weighted by idf. */
    public ParagraphOverlap words() {
        return words;
    }

    private void findLines(ArticleText text) {
        lineNumbers.clear(text.paragraphs());
        for (int p = 0; p < text.paragraphs(); p++) {
            long key = LineKeys.line(text, p);
            line[p] = key == 0 ? -1 : lineNumbers.number(key);
            linesBefore[p] = key == 0 ? 0 : lineCount[line[p]]++;
        }
    }

    /** Repeated inserts often start and end with the same words: <i>JUST WATCHED … 02:26</i>. */
    private void findEdges(ArticleText text) {
        edgeNumbers.clear(2 * text.paragraphs());
        for (int p = 0; p < text.paragraphs(); p++) {
            int first = text.firstToken(p);
            int end = text.endToken(p);
            // Paragraphs of one or two words get unique keys, so they match nothing.
            boolean longer = end - first > EDGE_WORDS;
            beginning[p] = countEdge(longer ? LineKeys.words(text, first, first + EDGE_WORDS) : 2L * p);
            ending[p] = countEdge(longer ? ~LineKeys.words(text, end - EDGE_WORDS, end) : 2L * p + 1);
        }
    }

    private int countEdge(long key) {
        int number = edgeNumbers.number(key);
        edgeCount[number]++;
        return number;
    }

    private void findTrigrams(ArticleText text, Vocabulary vocabulary) {
        Tokens tokens = text.tokens();
        trigramNumbers.clear(tokens.size() + 1);
        trigrams.clear(tokens.size() + 1, text.paragraphs());
        for (int p = 0; p < text.paragraphs(); p++) {
            int end = text.endToken(p) - 2;
            for (int from = text.firstToken(p); from < end; from += BATCH) {
                int to = Math.min(end, from + BATCH);
                int count = findCandidates(vocabulary, from, to);
                trigrams.addUnique(p, to - from - count);
                for (int k = 0; k < count; k++) {
                    int i = candidates[k];
                    long two = FeatureKeys.mix(tokens.hash(i), tokens.hash(i + 1));
                    trigrams.add(p, trigramNumbers.number(FeatureKeys.mix(two, tokens.hash(i + 2))), 1);
                }
            }
            trigrams.end(p);
        }
    }

    /**
     * Finds the trigrams that may be repeated, at most {@value #BATCH}. The loop avoids an unpredictable branch. A
     * trigram's key is unique if one of its words is. The key ignores the order of the first two words, so different
     * trigrams with a repeated word can have the same key ({@code b a b b}).
     */
    private int findCandidates(Vocabulary vocabulary, int from, int to) {
        int count = 0;
        int one = vocabulary.at(from);
        int two = vocabulary.at(from + 1);
        int oneMore = vocabulary.count(one) - 1;
        int twoMore = vocabulary.count(two) - 1;
        for (int i = from; i < to; i++) {
            int three = vocabulary.at(i + 2);
            int threeMore = vocabulary.count(three) - 1;
            int allMore = -oneMore & -twoMore & -threeMore;
            int allDiffer = differ(one, two) & differ(two, three) & differ(one, three);
            candidates[count] = i;
            count += (allMore | ~allDiffer) >>> 31;
            one = two;
            two = three;
            oneMore = twoMore;
            twoMore = threeMore;
        }
        return count;
    }

    /** Returns a negative value if two non-negative numbers differ. */
    private static int differ(int one, int other) {
        return (one - other) | (other - one);
    }

    private void findWords(ArticleText text, ContentWords content) {
        words.clear(text.tokens().size() + 1, text.paragraphs());
        for (int p = 0; p < text.paragraphs(); p++) {
            boolean enough = content.end(p) - content.first(p) >= MIN_WORDS;
            for (int i = content.first(p); enough && i < content.end(p); i++) {
                words.add(p, content.word(i), content.idf(content.word(i)));
            }
            words.end(p);
        }
    }
}
