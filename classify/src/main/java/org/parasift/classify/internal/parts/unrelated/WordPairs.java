package org.parasift.classify.internal.parts.unrelated;

import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * The distinct words and punctuation marks at the start of a paragraph, and their pairs, each hashed to a row of a table.
 * All numbers count as one word, and web addresses are skipped. Reusable; owned by one thread.
 */
public final class WordPairs {
    /** Up to this Jaccard similarity of words and word pairs, two texts are unrelated. Replacing one word in ten leaves 0.75. */
    static final double UNRELATED = 0.45;

    private static final int ROW_BITS = 18;

    /** The number of rows. Stored models depend on it, and on the hashes. */
    public static final int ROWS = 1 << ROW_BITS;

    static final int MAX_ITEMS = 120;

    /** Each item gives itself and a pair, and the last one also a pair with the end. */
    private static final int MAX_FEATURES = 2 * MAX_ITEMS + 1;

    private static final long EDGE = FeatureKeys.of("edge");
    private static final long MARK = FeatureKeys.of("mark");
    private static final long NUMBER = FeatureKeys.of("number");

    /** For item i, the row of its pair with the previous item is at 2i, and its own at 2i + 1. The edges are the items -1 and itemCount. */
    private final int[] sequence = new int[MAX_FEATURES];

    private final DistinctRows features = new DistinctRows(ROWS, MAX_FEATURES);

    // By item, which is a word or a mark: its key, its kind and its offsets in the page.
    private final long[] keys = new long[MAX_ITEMS];
    private final boolean[] isWord = new boolean[MAX_ITEMS];
    private final int[] starts = new int[MAX_ITEMS];
    private final int[] ends = new int[MAX_ITEMS];
    private int itemCount;
    private long previous;

    /** Creates an empty buffer. */
    public WordPairs() {}

    /** Reads the paragraphs from {@code first} to {@code last}, inclusive, as one. */
    public void read(AnalyzedPage page, int first, int last) {
        itemCount = 0;
        previous = EDGE;
        ArticleText text = page.entries().text();
        Tokens tokens = text.tokens();
        char[] chars = text.chars();
        int offset = text.start(first);
        int end = text.end(last);
        for (int token = text.firstToken(first); token < text.endToken(last) && itemCount < MAX_ITEMS; token++) {
            int start = tokens.start(token);
            if (start < offset) {
                continue; // inside an address
            }
            if (start != offset + 1 || chars[offset] != ' ') {
                addMarks(chars, offset, start);
            }
            offset = tokens.end(token);
            if (startsAddress(chars, start, offset, end)) {
                offset = nextSpace(chars, offset, end);
            } else {
                addItem(tokens.kind(token) == TokenKind.NUMBER ? NUMBER : tokens.hash(token), true, start, offset);
            }
        }
        addMarks(chars, offset, end);
        sequence[2 * itemCount] = rowOf(FeatureKeys.mix(previous, EDGE));
        boolean hasEnd = itemCount > 0 && itemCount < MAX_ITEMS;
        features.read(sequence, 2 * itemCount + (hasEnd ? 1 : 0));
    }

    /** Returns whether a word is a scheme, as in {@code https://}, or a host before a path, as in {@code t.co/}. */
    private static boolean startsAddress(char[] chars, int start, int end, int limit) {
        if (end + 1 >= limit) {
            return false;
        }
        if (chars[end] != '/') {
            return chars[end] == ':' && chars[end + 1] == '/';
        }
        return Character.isLetter(chars[end - 1]) && new String(chars, start, end - start).contains(".");
    }

    private static int nextSpace(char[] chars, int from, int limit) {
        int offset = from;
        while (offset < limit && !isSpace(chars[offset])) {
            offset++;
        }
        return offset;
    }

    private static boolean isSpace(char c) {
        return c <= ' ' || Character.isSpaceChar(c);
    }

    private void addMarks(char[] chars, int from, int to) {
        for (int i = from; i < to && itemCount < MAX_ITEMS; i++) {
            if (!isSpace(chars[i])) {
                addItem(FeatureKeys.mix(MARK, plain(chars[i])), false, i, i + 1);
            }
        }
    }

    /** Typographic marks would reveal the source of a training text. */
    private static char plain(char mark) {
        return switch (mark) {
            case '“', '”', '„', '«', '»' -> '"';
            case '‘', '’', '`', '´' -> '\'';
            case '–', '—' -> '-';
            case '£', '€' -> '$';
            default -> mark;
        };
    }

    private void addItem(long key, boolean ofWord, int start, int end) {
        if (itemCount < MAX_ITEMS) {
            keys[itemCount] = key;
            isWord[itemCount] = ofWord;
            starts[itemCount] = start;
            ends[itemCount] = end;
            sequence[2 * itemCount] = rowOf(FeatureKeys.mix(previous, key));
            previous = FeatureKeys.mix(FeatureKeys.WORD, key);
            sequence[2 * itemCount + 1] = rowOf(previous);
            itemCount++;
        }
    }

    private static int rowOf(long key) {
        return (int) (key >>> (Long.SIZE - ROW_BITS));
    }

    /** Returns the number of words and marks. */
    int items() {
        return itemCount;
    }

    long key(int item) {
        return keys[item];
    }

    boolean isWord(int item) {
        return isWord[item];
    }

    /** Returns the number of features. */
    public int size() {
        return features.size();
    }

    public int row(int feature) {
        return features.row(feature);
    }

    /** Returns the divisor that makes sums over long and short paragraphs comparable. */
    public double norm() {
        return Math.sqrt(Math.max(1, size()));
    }

    /** Returns the name of a feature in an explanation, such as {@code word:sign up} or {@code word:^ read}. */
    String name(int feature, char[] chars) {
        int place = features.place(feature);
        String last = item(place / 2, chars);
        return "word:" + (place % 2 == 1 ? last : item(place / 2 - 1, chars) + " " + last);
    }

    private String item(int item, char[] chars) {
        if (item < 0 || item == itemCount) {
            return item < 0 ? "^" : "$";
        }
        String text = Tokenizer.fold(new String(chars, starts[item], ends[item] - starts[item]));
        if (text.length() == 1 && Character.isSurrogate(text.charAt(0))) {
            return "\uFFFD"; // half of a symbol
        }
        // These marks would read as the edges.
        return text.equals("^") || text.equals("$") ? "[" + text + "]" : text;
    }
}
