package org.parasift.classify.internal.parts.segmenter;

import java.util.Arrays;
import org.parasift.classify.internal.text.Punctuation;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.text.Chars;

/**
 * The words of a line, with their punctuation. A word ends at whitespace, and where two paragraphs may have been joined
 * without a space: {@code said.|The}, {@code Images|The}, {@code AFP|The}. Reusable, and owned by one thread.
 */
@SuppressWarnings("missing-explicit-ctor") // exported only for Parasift's other jars
public final class Words {
    private static final String CLOSERS = "\"”’')]»」』";
    private static final String WIDE_TERMINATORS = "。！？";
    private static final String OPENERS = "“‘([©•";

    /** A capital letter after one of these continues its word, as in {@code anti-Nato} or {@code O'Neill}. */
    private static final String CONNECTORS = "-–—/'’‘“([&*_=+$";

    /** A Markdown link is at most this long. */
    private static final int LONGEST_LINK = 600;

    private static final int INITIAL_CHARS = 1024;

    private static final long HASH_MULTIPLIER = 0x100000001B3L;

    /** The shape of a word of small letters. */
    private static final long PLAIN_SHAPE = shapeOf('a', 'a');

    /** The shape of such a word with a capital. */
    static final long CAPITALIZED_SHAPE = shapeOf('A' << 16 | 'a', 'A' << 16 | 'a');

    private String text = "";

    /** A copy of the open range, from {@link #offset}, with a space after it. It is faster to read than the text. */
    private char[] chars = new char[INITIAL_CHARS];

    private int offset;
    private int size;
    private int[] starts = new int[64];
    private int[] ends = new int[64];
    private long[] hashes = new long[64];
    private long[] shapes = new long[64];
    private int[] sentenceStarts = new int[64];
    private boolean[] sentenceEnds = new boolean[64];
    private boolean[] insideLinks = new boolean[64];

    /** Whether the next straight quote closes a quotation. */
    private boolean quoted;

    private boolean hasLineBreak;

    /** The number of sentence ends that are followed by no space, by one space and by more. */
    private final int[] sentenceGaps = new int[3];

    /** Reads a range of a text. */
    public void open(String newText, int from, int to) {
        open(newText, from, to, false);
    }

    /** Reads a range that may start inside straight quotation marks. */
    void open(String newText, int from, int to, boolean isQuoted) {
        text = newText;
        size = 0;
        quoted = isQuoted;
        hasLineBreak = false;
        Arrays.fill(sentenceGaps, 0);
        copy(from, to);
        int sentenceStart = 0;
        int linkEnd = from;
        int at = from;
        while (at < to) {
            char first = chars[at - from];
            if (Chars.isSpace(first)) {
                hasLineBreak |= first == '\n' || first == '\r';
                at++;
                continue;
            }
            reserve();
            starts[size] = at;
            sentenceStarts[size] = sentenceStart;
            insideLinks[size] = at < linkEnd;
            if (size > 0 && sentenceStart == size) {
                sentenceGaps[spacesBefore(size)]++;
            }
            if (first == '[' || first == '*' || first == '!') {
                linkEnd = Math.max(linkEnd, linkEnd(at, to));
            }
            at = readWord(at, to);
            ends[size++] = at;
            sentenceStart = sentenceEnds[size - 1] ? size : sentenceStart;
            at += chars[at - from] == ' ' ? 1 : 0;
        }
    }

    private void copy(int from, int to) {
        if (chars.length <= to - from) {
            chars = new char[Math.max(2 * chars.length, to - from + 1)];
        }
        text.getChars(from, to, chars, 0);
        chars[to - from] = ' ';
        offset = from;
    }

    /** Drops the reference to the text. */
    public void release() {
        text = "";
        size = 0;
    }

    private void reserve() {
        if (size == starts.length) {
            starts = Arrays.copyOf(starts, 2 * size);
            ends = Arrays.copyOf(ends, 2 * size);
            hashes = Arrays.copyOf(hashes, 2 * size);
            shapes = Arrays.copyOf(shapes, 2 * size);
            sentenceStarts = Arrays.copyOf(sentenceStarts, 2 * size);
            sentenceEnds = Arrays.copyOf(sentenceEnds, 2 * size);
            insideLinks = Arrays.copyOf(insideLinks, 2 * size);
        }
    }

    /** Returns the end of the Markdown link that starts in a word, or 0. */
    private int linkEnd(int from, int to) {
        int limit = Math.min(to, from + LONGEST_LINK);
        int open = from;
        while (open < limit && (text.charAt(open) == '*' || text.charAt(open) == '!')) {
            open++;
        }
        if (open == limit || text.charAt(open) != '[') {
            return 0;
        }
        int close = find(']', open, limit);
        return close + 1 < limit && text.charAt(close + 1) == '(' ? find(')', close, limit) + 1 : 0;
    }

    private int find(char wanted, int from, int to) {
        int at = from;
        while (at < to && text.charAt(at) != wanted) {
            at++;
        }
        return at;
    }

    /** Describes a word and returns its end. Most words have only small ASCII letters. */
    private int readWord(int from, int to) {
        char[] buffer = chars;
        long hash = 0;
        int at = from - offset;
        char c = buffer[at];
        while (c >= 'a' && c <= 'z') {
            hash = hash * HASH_MULTIPLIER + c;
            c = buffer[++at];
        }
        if (c != ' ') {
            return readRest(from, at + offset, to, hash);
        }
        hashes[size] = hash;
        shapes[size] = PLAIN_SHAPE;
        sentenceEnds[size] = false;
        return at + offset;
    }

    /** Continues a word after its first small letters, if it has any, and returns its end. */
    private int readRest(int from, int next, int to, long hashSoFar) {
        long hash = hashSoFar;
        char run = next > from ? 'a' : 0;
        long firstRuns = run;
        long lastRuns = run;
        boolean isAddress = false;
        int at = next;
        for (; at < to; at++) {
            char c = chars[at - offset];
            char type = c >= 'a' && c <= 'z' ? 'a' : typeOf(c);
            // Most characters continue a run of small letters, and need no further test.
            if (type != 'a' || run != 'a') {
                if (type == ' ' || (at > from && !isAddress && startsWord(at, type, run, to))) {
                    break;
                }
                // user@Host      #SomeTag      example.org/SomePage
                isAddress |= c == '@' || c == '#' || (c == '/' && (run == ':' || (char) (lastRuns >>> 16) == '.'));
                quoted ^= c == '"';
                if (type != run) {
                    firstRuns = firstRuns >>> 16 == 0 ? firstRuns << 16 | type : firstRuns;
                    lastRuns = lastRuns << 16 | type;
                    run = type;
                }
            }
            hash = hash * HASH_MULTIPLIER + hashed(c, type);
        }
        hashes[size] = hash;
        shapes[size] = shapeOf(firstRuns, lastRuns);
        sentenceEnds[size] = endsSentence(text, from, at);
        return at;
    }

    /**
     * Hashes a word's shape. That consists of the first two and the last three runs of capitals, small letters, digits or
     * one other character: {@code "Monday,"} has {@code "A} and {@code a,"}.
     */
    private static long shapeOf(long firstRuns, long lastRuns) {
        return FeatureKeys.mix(FeatureKeys.mix(0, firstRuns), lastRuns & 0xFFFF_FFFF_FFFFL);
    }

    /** Maps all characters of a class to one of them. Curly quotes become straight ones. */
    private static char typeOf(char c) {
        if (Chars.isLetter(c)) {
            return Chars.isUpper(c) ? 'A' : 'a';
        }
        if (Chars.isSpace(c)) {
            return ' ';
        }
        if (Chars.isDigit(c)) {
            return '0';
        }
        return switch (c) {
            case '“', '”' -> '"';
            case '‘', '’' -> '\'';
            default -> c;
        };
    }

    /** Returns whether a character that follows no space may begin a paragraph. */
    private boolean startsWord(int at, char type, char previousType, int to) {
        char c = text.charAt(at);
        char previous = text.charAt(at - 1);
        char next = at + 1 < to ? text.charAt(at + 1) : ' ';
        // 。|他      。”|他
        if (previous > 0x2000 && CLOSERS.indexOf(c) < 0 && endsWith(WIDE_TERMINATORS, text, starts[size], at)) {
            return true;
        }
        // said.|“We      2024|©
        if (type != 'A') {
            boolean opens = type != 'a' && (OPENERS.indexOf(c) >= 0 || (c == '"' && !quoted));
            return opens && CONNECTORS.indexOf(previous) < 0 && previous != ']' && !Chars.isLower(next);
        }
        // AFP|The      but not: NGOs
        if (previousType == 'A') {
            return at - starts[size] > 1 && Chars.isLower(next) && next != 's';
        }
        // said.|The      said."|The      but not: "The      U.S.
        boolean isInitial = previous == '.' && next == '.';
        boolean followsOpeningQuote = previous == '"' && (quoted || at - starts[size] == 1);
        return CONNECTORS.indexOf(previous) < 0 && !isInitial && !followsOpeningQuote;
    }

    private static boolean endsWith(String marks, String text, int from, int to) {
        int last = to - 1;
        while (last > from && to - last < 4 && CLOSERS.indexOf(text.charAt(last)) >= 0) {
            last--;
        }
        return marks.indexOf(text.charAt(last)) >= 0;
    }

    /** Returns whether a character ends a sentence, in any script. */
    public static boolean isTerminator(char c) {
        return Punctuation.is(c, Punctuation.TERMINATOR);
    }

    static boolean isCloser(char c) {
        return CLOSERS.indexOf(c) >= 0;
    }

    static boolean isOpener(char c) {
        return OPENERS.indexOf(c) >= 0;
    }

    static boolean isConnector(char c) {
        return CONNECTORS.indexOf(c) >= 0;
    }

    /** Appends a character to the {@linkplain #hash hash} of a word, which starts at 0. */
    static long append(long hash, char c) {
        return appendLetter(hash, hashed(c, typeOf(c)));
    }

    static long appendLetter(long hash, char letter) {
        return hash * HASH_MULTIPLIER + letter;
    }

    private static char hashed(char c, char type) {
        return type == 'a' || type == 'A' ? c : type;
    }

    /** Returns the number of words. */
    public int size() {
        return size;
    }

    /** Returns whether the range contains a line feed or a carriage return. */
    public boolean hasLineBreak() {
        return hasLineBreak;
    }

    /** Returns the offset of a word in the text. */
    public int start(int word) {
        return starts[word];
    }

    /** Returns the end of a word, exclusive. */
    public int end(int word) {
        return ends[word];
    }

    /** Returns the hash of a word, with all digits alike, or 0 if there is no such word. */
    long hash(int word) {
        return word < 0 || word >= size ? 0 : hashes[word];
    }

    /** Returns the hash of a word's shape, or 0 if there is no such word. */
    long shape(int word) {
        return word < 0 || word >= size ? 0 : shapes[word];
    }

    /** Returns the first word after the last sentence punctuation that precedes a word. */
    int sentenceStart(int word) {
        return sentenceStarts[word];
    }

    /** Returns the number of spaces before a word other than the first: 0, 1, or 2 for any more. */
    int spacesBefore(int word) {
        return Math.min(2, starts[word] - ends[word - 1]);
    }

    /** Returns the spacing that many sentence ends in this text have: 0 for none, 2 for several spaces, or else 1. */
    int unusualSpacing() {
        int spaces = sentenceGaps[0] > sentenceGaps[2] ? 0 : 2;
        return sentenceGaps[spaces] >= 2 && 4 * sentenceGaps[spaces] >= sentenceGaps[1] ? spaces : 1;
    }

    /** Returns whether a word ends with sentence punctuation, in any script. Abbreviations do too. */
    public boolean endsSentence(int word) {
        return sentenceEnds[word];
    }

    /** The same for a range of any text, which must not be empty. */
    static boolean endsSentence(String text, int from, int to) {
        char last = text.charAt(to - 1);
        return last == '.'
                || (last != ',' && !Chars.isLetter(last) && endsWith(Punctuation.TERMINATORS, text, from, to));
    }

    /** Returns whether a word starts with a small letter. */
    public boolean isLowerCase(int word) {
        return Chars.isLower(text.charAt(starts[word]));
    }

    /** Returns whether a paragraph could begin with a word other than the first. Most small letters rule that out. */
    public boolean mayStartParagraph(int word) {
        if (insideLinks[word]) {
            return false;
        }
        if (isLowerCase(word)) {
            return endsSentence(word - 1) || spacesBefore(word) > 1;
        }
        char first = text.charAt(starts[word]);
        return first != ',' && first != ';' && first != ')' && first != '.';
    }
}
