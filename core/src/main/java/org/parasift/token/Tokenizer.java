package org.parasift.token;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Splits text into words by the rules of <a href="https://www.unicode.org/reports/tr29/">UAX #29</a> (Unicode 17), with
 * optional {@link Tailoring}s. Words, numbers, ideographs and emoji become tokens; whitespace, punctuation and symbols do not.
 *
 * <pre>{@code
 * for (Token token : Tokenizer.standard().tokenize("Iraq's PM: 3,000 US-led troops")) {
 *     System.out.print(token.text() + " | ");         // iraq's | pm | 3,000 | us | led | troops |
 * }
 *
 * Tokens tokens = new Tokens();                       // for hot loops: no object per token
 * tokenizer.tokenize(text, 0, text.length(), tokens);
 * for (int i = 0; i < tokens.size(); i++) {
 *     count(tokens.hash(i));
 * }
 * tokens.clear();
 * }</pre>
 *
 * <p>The input can be a character sequence, a character array or UTF-8 bytes. All three give the same tokens, but offsets
 * count bytes for UTF-8 input and UTF-16 code units otherwise. Any input is accepted: unpaired surrogates and malformed UTF-8
 * (read as U+FFFD) are treated as symbols. A range is tokenized without regard to the text around it.
 *
 * <p>Tokens are {@linkplain #normalize normalized}: {@code café} has the same hash and text whether it is written with a
 * combining accent or contains a soft hyphen. Offsets always refer to the original text.
 *
 * <p>Instances are immutable and thread-safe, but each thread needs its own buffers. The methods that fill {@link Tokens} do
 * not allocate once the buffer is large enough.
 */
public final class Tokenizer {
    private static final Tokenizer STANDARD = new Tokenizer(Set.of());

    /** One instance for each set of tailorings in use; at most sixteen. */
    private static final Map<Set<Tailoring>, Tokenizer> TAILORED = new ConcurrentHashMap<>();

    private final Set<Tailoring> tailorings;
    private final PieceTokenizer pieces;

    /** Builds the tables. {@link #with} caches the result for each set of tailorings. */
    Tokenizer(Set<Tailoring> tailorings) {
        this.tailorings = tailorings;
        this.pieces = new PieceTokenizer(new Segmenter(tailorings));
    }

    /** {@return the tokenizer that follows UAX #29 without tailorings} */
    public static Tokenizer standard() {
        return STANDARD;
    }

    /**
     * {@return a shared tokenizer with tailorings}
     *
     * @param tailorings the changes to the standard rules
     */
    public static Tokenizer with(Set<Tailoring> tailorings) {
        return tailorings.isEmpty() ? STANDARD : TAILORED.computeIfAbsent(Set.copyOf(tailorings), Tokenizer::new);
    }

    /** {@return the enabled tailorings} */
    public Set<Tailoring> tailorings() {
        return tailorings;
    }

    /**
     * {@return the tokens of a text, in order}
     *
     * @param text the text
     */
    public List<Token> tokenize(String text) {
        Tokens tokens = new Tokens();
        tokenize(text, 0, text.length(), tokens);
        List<Token> list = new ArrayList<>(tokens.size());
        for (int i = 0; i < tokens.size(); i++) {
            String folded = fold(TextNormalizer.normalize(text.substring(tokens.start(i), tokens.end(i))));
            list.add(new Token(tokens.start(i), tokens.end(i), tokens.kind(i), tokens.hash(i), folded));
        }
        return list;
    }

    /**
     * Appends the tokens in a range of a string to a buffer. Offsets are relative to the start of the string.
     *
     * @param text the text
     * @param start the start offset, inclusive
     * @param end the end offset, exclusive
     * @param into the buffer to append to
     * @throws IndexOutOfBoundsException if the range is outside the text
     */
    public void tokenize(String text, int start, int end, Tokens into) {
        tokenize((CharSequence) text, start, end, into);
    }

    /**
     * Appends the tokens in a range of a character sequence to a buffer. Offsets are relative to the start of the
     * sequence.
     *
     * @param text the text
     * @param start the start offset, inclusive
     * @param end the end offset, exclusive
     * @param into the buffer to append to
     * @throws IndexOutOfBoundsException if the range is outside the text
     */
    public void tokenize(CharSequence text, int start, int end, Tokens into) {
        Objects.checkFromToIndex(start, end, text.length());
        for (int at = start; at < end; ) {
            at = pieces.next(text, at, end, into);
        }
    }

    /**
     * Appends the tokens in a range of an array to a buffer. Offsets are relative to the start of the array.
     *
     * @param text the characters
     * @param start the start offset, inclusive
     * @param end the end offset, exclusive
     * @param into the buffer to append to
     * @throws IndexOutOfBoundsException if the range is outside the array
     */
    public void tokenize(char[] text, int start, int end, Tokens into) {
        Objects.checkFromToIndex(start, end, text.length);
        for (int at = start; at < end; ) {
            at = pieces.next(text, at, end, into);
        }
    }

    /**
     * Appends the tokens in a range of UTF-8 text to a buffer. Offsets count bytes from the start of the array. Hashes
     * and kinds are the same as for the decoded text.
     *
     * @param utf8 the encoded text
     * @param start the start offset, inclusive
     * @param end the end offset, exclusive
     * @param into the buffer to append to
     * @throws IndexOutOfBoundsException if the range is outside the array
     */
    public void tokenize(byte[] utf8, int start, int end, Tokens into) {
        Objects.checkFromToIndex(start, end, utf8.length);
        for (int at = start; at < end; ) {
            at = pieces.next(utf8, at, end, into);
        }
    }

    /** {@return a new cursor, for use by one thread} */
    public TokenCursor cursor() {
        return new TokenCursor(pieces);
    }

    /**
     * Folds a text in the same way as tokens, independently of the locale. Letters get the simple lower-case mapping of
     * Unicode 17, final sigma becomes sigma, and apostrophe-like characters (U+0060, U+00B4, U+02BC, U+2018, U+2019,
     * U+FF07) become {@code '}.
     *
     * @param text the text
     * @return the folded text, which has the same length, so offsets remain valid
     */
    public static String fold(String text) {
        return Characters.fold(text);
    }

    /**
     * Normalizes characters in place so that words that look the same compare equal. Combining accents are composed
     * with their letters, and soft hyphens and other invisible characters are removed. Tokenizing and hashing already
     * do this.
     *
     * @param text the characters to modify
     * @param start the start offset, inclusive
     * @param end the end offset, exclusive
     * @return the end offset of the normalized text
     * @throws IndexOutOfBoundsException if the range is outside the array
     */
    public static int normalize(char[] text, int start, int end) {
        Objects.checkFromToIndex(start, end, text.length);
        return TextNormalizer.normalize(text, start, end, null);
    }

    /**
     * {@return the {@link #hash(String)} of a range of an array}
     *
     * @param text the characters
     * @param start the start offset, inclusive
     * @param end the end offset, exclusive
     * @throws IndexOutOfBoundsException if the range is outside the array
     */
    public static long hash(char[] text, int start, int end) {
        Objects.checkFromToIndex(start, end, text.length);
        return TextNormalizer.firstMark(text, start, end) == end
                ? TokenHash.of(text, start, end)
                : hash(new String(text, start, end - start));
    }

    /**
     * Computes the hash that a token with this text would have. The algorithm is part of the model format and never changes.
     *
     * <p>The text is {@linkplain #normalize normalized} and {@linkplain #fold folded}. It is then encoded as bytes if all
     * characters are below U+0100, and as 16-bit units otherwise. The result is read as little-endian 64-bit words, the last
     * one padded with zeros (no token contains U+0000), and hashed as follows:
     *
     * <pre>{@code
     * h = 0x243F6A8885A308D3 for bytes, 0x13198A2E03707344 for 16-bit units
     * for each word w:  h = mix(h ^ w)
     * mix(x):  x *= 0x9E3779B97F4A7C15;  x ^= x >>> 32;  x *= 0xD6E8FEB86659FD93;  x ^= x >>> 32
     * }</pre>
     *
     * @param text any text, folded or not; it may be empty and need not be a single token
     * @return the 64-bit hash
     */
    public static long hash(String text) {
        char[] chars = text.toCharArray();
        return TokenHash.of(chars, 0, TextNormalizer.normalize(chars, 0, chars.length, null));
    }

    @Override
    public String toString() {
        return "Tokenizer" + new TreeSet<>(tailorings);
    }
}
