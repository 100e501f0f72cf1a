package org.parasift.features.cohesion;

import java.util.Arrays;
import org.parasift.features.hash.DistinctKeys;
import org.parasift.features.hash.FeatureKeys;
import org.parasift.features.text.ArticleText;
import org.parasift.features.text.ContentWords;
import org.parasift.features.text.LineKeys;
import org.parasift.features.text.Vocabulary;
import org.parasift.token.Tokens;

/**
 * Finds text that appears in several paragraphs of an article: whole lines such as a repeated title, their first and
 * last words, trigrams, or the same content words in any order. Reusable and not thread-safe.
 */
public final class DuplicateText {
    /** How many words make up a beginning or an ending. */
    private static final int EDGE_WORDS = 2;

    /** Paragraphs with fewer content words are not compared by these. */
    private static final int LEAST_WORDS = 3;

    /** How many trigrams are looked at at a time. */
    private static final int BATCH = 512;

    private final int[] candidates = new int[BATCH];
    private final DistinctKeys lineNumbers = new DistinctKeys();
    /** The number of each paragraph's line, -1 for none. */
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
        if (line.length < paragraphs) {
            int capacity = Math.max(paragraphs, 2 * line.length);
            line = new int[capacity];
            linesBefore = new int[capacity];
            lineCount = new int[capacity];
            beginning = new int[capacity];
            ending = new int[capacity];
            edgeCount = new int[2 * capacity];
        }
        findLines(text);
        findEdges(text);
        findTrigrams(text, vocabulary);
        findWords(text, content);
    }

    /** How many earlier paragraphs are the same line, numbers apart. */
    public int equalBefore(int paragraph) {
        return linesBefore[paragraph];
    }

    /** How many later paragraphs are the same line, numbers apart. */
    public int equalAfter(int paragraph) {
        return line[paragraph] < 0 ? 0 : lineCount[line[paragraph]] - 1 - linesBefore[paragraph];
    }

    /** How many other paragraphs begin with the same two words, numbers apart. */
    public int sameBeginning(int paragraph) {
        return edgeCount[beginning[paragraph]] - 1;
    }

    /** How many other paragraphs end with the same two words, numbers apart. */
    public int sameEnding(int paragraph) {
        return edgeCount[ending[paragraph]] - 1;
    }

    /** The overlap with other paragraphs in trigrams: three words in a row. */
    public ParagraphOverlap trigrams() {
        return trigrams;
    }

    /** The overlap with other paragraphs in content words, weighted by idf. */
    public ParagraphOverlap words() {
        return words;
    }

    private void findLines(ArticleText text) {
        lineNumbers.clear(text.paragraphs());
        Arrays.fill(lineCount, 0, text.paragraphs(), 0);
        for (int p = 0; p < text.paragraphs(); p++) {
            long key = LineKeys.line(text, p);
            line[p] = key == 0 ? -1 : lineNumbers.number(key);
            linesBefore[p] = key == 0 ? 0 : lineCount[line[p]]++;
        }
    }

    /** What a site inserts again and again begins and ends alike, whatever it says between: <i>JUST WATCHED … 02:26</i>. */
    private void findEdges(ArticleText text) {
        edgeNumbers.clear(2 * text.paragraphs());
        Arrays.fill(edgeCount, 0, 2 * text.paragraphs(), 0);
        for (int p = 0; p < text.paragraphs(); p++) {
            int first = text.firstToken(p);
            int end = text.endToken(p);
            // Paragraphs of one or two words get keys of their own: they are all edge.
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
     * Finds the trigrams, at most {@value #BATCH}, that may occur twice; without a branch, which would often be mispredicted.
     * The key of a trigram cannot occur twice if one of its words does not. The key does not tell the order of the first two
     * words, so trigrams with a word twice may have one key though they are different ({@code b a b b}).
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

    /** Negative if two numbers that are not negative are not the same. */
    private static int differ(int one, int other) {
        return (one - other) | (other - one);
    }

    private void findWords(ArticleText text, ContentWords content) {
        words.clear(text.tokens().size() + 1, text.paragraphs());
        for (int p = 0; p < text.paragraphs(); p++) {
            boolean enough = content.end(p) - content.first(p) >= LEAST_WORDS;
            for (int i = content.first(p); enough && i < content.end(p); i++) {
                words.add(p, content.word(i), content.idf(content.word(i)));
            }
            words.end(p);
        }
    }
}
