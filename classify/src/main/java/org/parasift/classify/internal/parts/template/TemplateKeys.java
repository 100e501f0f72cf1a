package org.parasift.classify.internal.parts.template;

import java.util.Set;
import java.util.regex.Pattern;
import org.parasift.classify.Template.Match;
import org.parasift.token.Tailoring;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * Hashes a line so that lines which {@linkplain Match match} get the same key. Stored templates hold only an example line, so
 * a change to these rules changes what they match. Owned by one thread.
 */
@SuppressWarnings("missing-explicit-ctor") // exported only for Parasift's other jars
public final class TemplateKeys {
    /** The key of a line that cannot match in some way. */
    public static final long NONE = 0;

    private static final Tokenizer TOKENIZER = Tokenizer.with(Set.of(Tailoring.ADDRESS));
    private static final long PLACEHOLDER = Tokenizer.hash("0");

    private static final Pattern NUMERIC_DATE =
            Pattern.compile("\\d{4}([-./])\\d\\d?\\1\\d\\d?|\\d\\d?([-./])\\d\\d?\\2\\d{4}");

    private static final Pattern DIGIT = Pattern.compile("\\p{Nd}");

    /** Longer lines match only by their words. */
    private static final int MAX_LOOSE_CHARS = 400;

    /** The marks between tags or menu items. Others, such as a dash or a tick, may be the value in a cell of a table. */
    private static final String LIST_SEPARATORS = ",;|/·•›»、，،";

    /** The most words between the numbers of a date: 3 de marzo de 2024. */
    private static final int MAX_DATE_WORDS = 3;

    /** A name at the start of a line is ignored only if this many other words identify the line. */
    private static final int MIN_FIXED_WORDS = 3;

    private static final int MAX_PREFIX_TOKENS = 6;
    private static final int MAX_PREFIX_CHARS = 32;
    private static final String SEPARATORS = ":：|｜】";

    /** Hindi and Bengali sites write these letters in place of a colon. */
    private static final String VISARGAS = "\u0903\u0983";

    private final Tokens tokens = new Tokens();
    private final boolean[] variable = new boolean[MAX_LOOSE_CHARS];
    private String text = "";
    private int start;
    private int length;

    /** Opens a line. */
    public void open(String line) {
        open(line, 0, line.length());
    }

    /** Opens a line, given as a range of a text. */
    public void open(String newText, int start, int end) {
        text = newText;
        this.start = start;
        length = end - start;
        tokens.clear();
        TOKENIZER.tokenize(text, start, end, tokens);
    }

    /** Returns the key of the open line, or {@link #NONE}. */
    public long key(Match match) {
        if (tokens.size() == 0) {
            return match == Match.WORDS && length == 1 && isListSeparator(text.charAt(start))
                    ? mix(seed(match), text.charAt(start))
                    : NONE;
        }
        if (!hasWordOrDate() || (match != Match.WORDS && length > MAX_LOOSE_CHARS)) {
            return NONE;
        }
        return switch (match) {
            case WORDS -> words(Match.WORDS, tokens.size());
            case NAMES -> withoutNames();
            case PREFIX -> prefix();
        };
    }

    /**
     * Returns a line that matches the same lines as the open one, without the parts in which they differ. For example,
     * "Reporting by Ann Lee, 4 May" becomes "Reporting by Name Name, 0 Name". What follows a prefix keeps only its length, which {@link TemplateExtent} reads.
     * The open line must have a key for the match.
     */
    public String masked(Match match) {
        if (match == Match.NAMES) {
            markNames();
        }
        int end = match == Match.PREFIX ? prefixEnd() : tokens.size();
        StringBuilder line = new StringBuilder();
        int copied = start;
        for (int i = 0; i < end; i++) {
            line.append(text, copied, tokens.start(i)).append(masked(i, match == Match.NAMES && variable[i]));
            copied = tokens.end(i);
        }
        return match == Match.PREFIX
                ? line.append(text, copied, tokens.start(end))
                        .repeat('x', end() - tokens.start(end))
                        .toString()
                : line.append(text, copied, end()).toString();
    }

    private String masked(int token, boolean isVariable) {
        String word = text.substring(tokens.start(token), tokens.end(token));
        if (isNumber(token)) {
            return DIGIT.matcher(word).replaceAll("0");
        }
        if (isVariable && isAddress(token)) {
            return "@name";
        }
        return isVariable && isCapitalized(token) ? "Name" : word;
    }

    /** Returns the text that has the open line from {@link #start} to {@link #end}, exclusive. */
    String text() {
        return text;
    }

    int start() {
        return start;
    }

    int end() {
        return start + length;
    }

    /** Returns the tokens of the open line. */
    Tokens tokens() {
        return tokens;
    }

    /** Combines a running hash with the next value. */
    static long mix(long hash, long next) {
        long mixed = (hash ^ next) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 32);
    }

    /** Tests for a mark that can be a template although it is not a word. */
    static boolean isListSeparator(char mark) {
        return LIST_SEPARATORS.indexOf(mark) >= 0;
    }

    /** Since all numbers count as equal, a line of nothing else would match every cell of a table. */
    private boolean hasWordOrDate() {
        for (int i = 0; i < tokens.size(); i++) {
            if (!isNumber(i)) {
                return true;
            }
        }
        return NUMERIC_DATE
                .matcher(text)
                .region(tokens.start(0), tokens.end(tokens.size() - 1))
                .lookingAt();
    }

    /** Hashes the first tokens, with each run of numbers as one placeholder. */
    private long words(Match match, int end) {
        long key = seed(match);
        boolean inNumber = false;
        for (int i = 0; i < end; i++) {
            boolean number = isNumber(i);
            if (!number || !inNumber) {
                key = mix(key, number ? PLACEHOLDER : tokens.hash(i));
            }
            inNumber = number;
        }
        return key;
    }

    /** Hashes the line with each run of names, numbers and dates as one placeholder. */
    private long withoutNames() {
        int fixed = markNames();
        if (fixed == 0 || fixed == tokens.size()) {
            return NONE;
        }
        long key = seed(Match.NAMES);
        for (int i = 0; i < tokens.size(); i++) {
            if (!variable[i] || i == 0 || !variable[i - 1]) {
                key = mix(key, variable[i] ? PLACEHOLDER : tokens.hash(i));
            }
        }
        return key;
    }

    /** Does what {@link #markVariables} does, and also decides on the first word. */
    private int markNames() {
        int fixed = markVariables();
        // The first word has a capital letter in any case. It starts a name in "Ann Lee writes about defence",
        // but it is all that identifies "By Ann Lee".
        if (isCapitalized(0) && !(fixed >= MIN_FIXED_WORDS && tokens.size() > 1 && isCapitalized(1))) {
            variable[0] = false;
            fixed++;
        }
        return fixed;
    }

    /** Marks the tokens that may differ between lines, and returns the number of other tokens. */
    private int markVariables() {
        int lastNumber = -1;
        for (int i = 0; i < tokens.size(); i++) {
            boolean number = isNumber(i);
            variable[i] = number || isCapitalized(i) || isAddress(i);
            if (number && lastNumber >= 0 && i - lastNumber - 1 <= MAX_DATE_WORDS && isYear(i)) {
                for (int word = lastNumber + 1; word < i; word++) {
                    variable[word] = true;
                }
            }
            lastNumber = number ? i : lastNumber;
        }
        int fixed = 0;
        for (int i = 0; i < tokens.size(); i++) {
            fixed += variable[i] ? 0 : 1;
        }
        return fixed;
    }

    /** Hashes the words before the first separator. */
    private long prefix() {
        int end = prefixEnd();
        return end == 0 ? NONE : words(Match.PREFIX, end);
    }

    /** Returns the number of tokens before the first separator if they are few and more follow, or else 0. */
    int prefixEnd() {
        for (int next = 1; next < tokens.size() && next <= MAX_PREFIX_TOKENS; next++) {
            int end = tokens.end(next - 1);
            if (end - tokens.start(0) > MAX_PREFIX_CHARS || isNumber(next - 1)) {
                return 0;
            }
            if (isSeparator(end, tokens.start(next)) || VISARGAS.indexOf(text.charAt(end - 1)) >= 0) {
                return next;
            }
        }
        return 0;
    }

    private boolean isSeparator(int from, int to) {
        for (int i = from; i < to; i++) {
            char c = text.charAt(i);
            boolean dash = (c == '-' || c == '–' || c == '—') && to - from > 1; // a lone dash joins words
            if (dash || SEPARATORS.indexOf(c) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Includes numbers with a suffix, such as 3rd and 10am. */
    private boolean isNumber(int token) {
        return tokens.kind(token) == TokenKind.NUMBER
                || (tokens.kind(token) == TokenKind.WORD && Character.isDigit(text.charAt(tokens.start(token))));
    }

    private boolean isAddress(int token) {
        return tokens.kind(token) == TokenKind.ADDRESS || tokens.kind(token) == TokenKind.HANDLE;
    }

    private boolean isYear(int token) {
        return tokens.end(token) - tokens.start(token) == 4;
    }

    private boolean isCapitalized(int token) {
        return tokens.kind(token) == TokenKind.WORD && Character.isUpperCase(text.charAt(tokens.start(token)));
    }

    private static long seed(Match match) {
        return switch (match) {
            case WORDS -> 1;
            case NAMES -> 2;
            case PREFIX -> 3;
        };
    }
}
