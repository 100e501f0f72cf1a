package org.parasift.features.internal.network;

import static org.parasift.features.internal.hash.FeatureKeys.mix;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.text.ArticleEntries;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.Chars;
import org.parasift.features.internal.text.WordEntries;
import org.parasift.features.internal.text.WordEntries.Field;
import org.parasift.features.internal.vectors.SubwordList;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/** The tokens and punctuation marks of one unit. Of a long unit, only both ends are read. Reusable. */
final class Symbols {
    // The shapes of tokens. That of a punctuation mark is its character, and control characters are skipped.
    static final int LOWER_CASE = 1;
    static final int CAPITALIZED = 2;
    static final int UPPER_CASE = 3;
    static final int WITHOUT_CASE = 4;
    static final int NUMBER = 5;

    private static final int HEAD = 900;
    private static final int TAIL = 300;
    private static final int STEM = 5;
    private static final long MARK = 0x4D61726BL;

    final long[] keys = new long[HEAD + TAIL];
    final long[] stems = new long[HEAD + TAIL];
    final int[] shapes = new int[HEAD + TAIL];
    final int[] starts = new int[HEAD + TAIL];
    final int[] ends = new int[HEAD + TAIL];
    /** Scratch space for the summary of the unit. */
    final SubwordList subwords = new SubwordList();

    private final int[] counts = new int['.' + 1];
    private final Tokens ownTokens = new Tokens();
    char[] chars = {};
    int size;

    // The tokens that were read are a range of these.
    Tokens tokens = ownTokens;
    int firstToken;
    int endToken;

    /** The article whose tokens were read, or null if the unit was tokenized here. */
    @Nullable
    ArticleEntries article;

    /** The unit's length, in which a character of Chinese, Japanese or Korean counts as several letters. */
    int length;

    /** Reads a paragraph of an article, and uses its tokens if they are the ones that a unit needs. */
    void read(ArticleEntries source, int paragraph) {
        ArticleText text = source.text();
        if (!source.isStandard() || text.length(paragraph) > HEAD + TAIL) {
            read(text.chars(), text.start(paragraph), text.end(paragraph));
            return;
        }
        start(text.chars(), text.length(paragraph));
        article = source;
        tokens = text.tokens();
        firstToken = text.firstToken(paragraph);
        endToken = text.endToken(paragraph);
        addRange(text.start(paragraph), text.end(paragraph), firstToken);
    }

    /** Tokenizes and reads a range of characters. */
    void read(char[] text, int start, int end) {
        start(text, end - start);
        article = null;
        tokens = ownTokens;
        firstToken = 0;
        tokens.clear();
        if (end - start <= HEAD + TAIL) {
            tokenize(start, end);
        } else {
            tokenize(start, start + HEAD);
            tokenize(end - TAIL, end);
        }
    }

    private void start(char[] text, int characters) {
        chars = text;
        size = 0;
        length = characters;
        Arrays.fill(counts, 0);
    }

    /** Returns the key of the first letters of a word, which most of its inflections share. */
    static long stem(char[] chars, int start, int end) {
        return Tokenizer.hash(chars, start, Math.min(end, start + STEM));
    }

    /** Returns the stem of a token. The entry of its word keeps it, if there is one. */
    long stem(int token) {
        long stem = article == null ? WordEntries.UNKNOWN : article.get(token, Field.STEM);
        return stem != WordEntries.UNKNOWN ? stem : newStem(token);
    }

    private long newStem(int token) {
        long stem = stem(chars, tokens.start(token), tokens.end(token));
        return article == null ? stem : article.set(token, Field.STEM, stem);
    }

    /** Returns how many symbols have the shape of a token, or are a mark up to the full stop in ASCII. */
    int count(int shape) {
        return counts[shape];
    }

    /** Returns 1 for a word that is longer than its stem, and otherwise 0. A branch would be mispredicted. */
    int countLongerThanStem(int symbol) {
        return ((shapes[symbol] - NUMBER) & (STEM - ends[symbol] + starts[symbol])) >>> 31;
    }

    private void tokenize(int start, int end) {
        int first = tokens.size();
        Tokenizer.standard().tokenize(chars, start, end, tokens);
        endToken = tokens.size();
        addRange(start, end, first);
    }

    /** Adds the tokens from {@code first} on, and the marks around them. */
    private void addRange(int start, int end, int first) {
        int at = start;
        for (int t = first; t < endToken; t++) {
            if (tokens.start(t) != at + 1 || chars[at] != ' ') {
                addMarks(at, tokens.start(t));
            }
            stems[size] = stem(t);
            addToken(t);
            at = tokens.end(t);
        }
        addMarks(at, end);
    }

    private void addMarks(int from, int to) {
        for (int at = from; at < to; at++) {
            char mark = chars[at];
            if (mark > ' ' && !Chars.isSpace(mark)) {
                add(mix(MARK, standard(mark)), standard(mark), at, at + 1);
            }
        }
    }

    /** Merges the marks that scripts and typesetters use for the same purpose. */
    private static char standard(char mark) {
        return switch (mark) {
            case '“', '”', '„', '«', '»', '「', '」', '『', '』' -> '"';
            case '‘', '’' -> '\'';
            case '。', '।', '॥', '۔', '።', '։', '။', '។', '།', '．' -> '.';
            case '，', '、', '،' -> ',';
            case '？', '؟' -> '?';
            case '！' -> '!';
            case '：' -> ':';
            case '（' -> '(';
            case '）' -> ')';
            case '–', '—' -> '-';
            default -> mark;
        };
    }

    private void addToken(int t) {
        int start = tokens.start(t);
        int end = tokens.end(t);
        if (tokens.kind(t) == TokenKind.NUMBER) {
            add(numberPattern(start, end), NUMBER, start, end);
            return;
        }
        if (chars[start] >= '\u2E80') {
            length += tokens.kind(t) == TokenKind.IDEOGRAPH ? 2 : end - start;
        }
        add(tokens.hash(t), letterCase(start, end), start, end);
    }

    /** Hashes a number with all digits alike, so that times, dates and years each have one key. */
    private long numberPattern(int start, int end) {
        long key = NUMBER;
        for (int at = start; at < end; at++) {
            key = mix(key, Chars.isDigit(chars[at]) ? '0' : chars[at]);
        }
        return key;
    }

    private int letterCase(int start, int end) {
        if (Chars.isUpper(chars[start])) {
            return end - start > 1 && Chars.isUpper(chars[end - 1]) ? UPPER_CASE : CAPITALIZED;
        }
        return Chars.isLower(chars[start]) ? LOWER_CASE : WITHOUT_CASE;
    }

    private void add(long key, int shape, int start, int end) {
        keys[size] = key;
        shapes[size] = shape;
        counts[shape < counts.length ? shape : 0]++;
        starts[size] = start;
        ends[size++] = end;
    }
}
