package org.parasift.token;

/**
 * Implements {@link Tailoring#ADDRESS}. The earliest match becomes one token, and the text on each side is tokenized
 * separately. If several forms start at the same position, the first in this list wins:
 *
 * <ul>
 *   <li>A URL: {@code scheme://} or {@code www.} up to whitespace, a quote, an angle bracket or another character that URLs
 *       cannot contain. Letters, digits and emoji of all planes are allowed, and trailing punctuation is excluded:
 *       {@code https://x.org/a_(b)?c=1}. A {@code www.} inside a host name or email address does not start a URL.
 *   <li>A host name with a path: {@code bbc.co.uk/news}. A host name has two or more dot-separated labels of ASCII letters,
 *       digits and hyphens, and its last label has two or more letters. Without a path it is an ordinary word.
 *   <li>An email address: {@code first.last@host}.
 *   <li>A handle: {@code @} or {@code #} that does not follow a word, then letters, digits and connectors with at least one
 *       letter: {@code @nytimes}, {@code #Iran}.
 * </ul>
 */
final class Addresses {
    private Addresses() {}

    /** Returns the first address at or after {@code from}, packed for {@link #start} and {@link #end}, or -1. */
    static long find(char[] chars, int from, int to) {
        for (int i = from; i < to; i++) {
            long span = switch (chars[i]) {
                case ':' -> scheme(chars, from, i, to);
                case 'w', 'W' -> world(chars, from, i, to);
                case '/' -> hostAndPath(chars, from, i, to);
                case '@' -> {
                    long mail = mail(chars, from, i, to);
                    yield mail >= 0 ? mail : handle(chars, from, i, to);
                }
                case '#' -> handle(chars, from, i, to);
                default -> -1;
            };
            if (span >= 0) {
                return span;
            }
        }
        return -1;
    }

    static int start(long span) {
        return (int) (span >>> 32);
    }

    static int end(long span) {
        return (int) span;
    }

    /** Returns the kind of an address, based on its first character. */
    static TokenKind kind(char[] chars, int start) {
        return chars[start] == '@' || chars[start] == '#' ? TokenKind.HANDLE : TokenKind.ADDRESS;
    }

    private static long span(int start, int end) {
        return (long) start << 32 | end;
    }

    private static long scheme(char[] chars, int from, int colon, int to) {
        int start = colon;
        while (start > from && isAsciiLetter(chars[start - 1])) {
            start--;
        }
        boolean slashes = colon + 2 < to && chars[colon + 1] == '/' && chars[colon + 2] == '/';
        if (!slashes || colon - start < 2 || isWordBefore(chars, from, start)) {
            return -1;
        }
        int end = urlEnd(chars, colon + 3, to);
        return end > colon + 3 ? span(start, end) : -1;
    }

    private static long world(char[] chars, int from, int w, int to) {
        boolean www = w + 4 < to
                && (chars[w + 1] | 0x20) == 'w'
                && (chars[w + 2] | 0x20) == 'w'
                && chars[w + 3] == '.'
                && isHostChar(chars[w + 4])
                && !isWordBefore(chars, from, w)
                && !(w - 1 > from && isMailChar(chars[w - 1]) && isAsciiLetterOrDigit(chars[w - 2])); // old-www.x.org
        return www ? span(w, urlEnd(chars, w + 5, to)) : -1;
    }

    private static long hostAndPath(char[] chars, int from, int slash, int to) {
        int start = hostStart(chars, from, slash);
        if (slash + 1 == to || !isAsciiLetterOrDigit(chars[slash + 1]) || hostEnd(chars, start, slash) != slash) {
            return -1;
        }
        boolean inside = isWordBefore(chars, from, start) || (start > from && chars[start - 1] == '/');
        return inside ? -1 : span(start, urlEnd(chars, slash + 1, to));
    }

    private static int hostStart(char[] chars, int from, int end) {
        int start = end;
        while (start > from && (isHostChar(chars[start - 1]) || chars[start - 1] == '.')) {
            start--;
        }
        while (start < end && !isAsciiLetterOrDigit(chars[start])) {
            start++;
        }
        return start;
    }

    private static long mail(char[] chars, int from, int at, int to) {
        int start = at;
        while (start > from && isMailChar(chars[start - 1])) {
            start--;
        }
        while (start < at && !isAsciiLetterOrDigit(chars[start])) {
            start++;
        }
        if (start == at || isWordBefore(chars, from, start)) {
            return -1;
        }
        int end = hostEnd(chars, at + 1, to);
        return end > at && (end == to || !isWord(Character.codePointAt(chars, end, to))) ? span(start, end) : -1;
    }

    /** Returns the end of the host name that starts at {@code from}, or -1. */
    private static int hostEnd(char[] chars, int from, int to) {
        int end = -1;
        int label = from;
        for (int i = from; ; i++) {
            if (i < to && isHostChar(chars[i])) {
                continue;
            }
            if (i == label || chars[label] == '-' || chars[i - 1] == '-') {
                return end;
            }
            if (label > from && isTopLevel(chars, label, i)) {
                end = i;
            }
            if (i == to || chars[i] != '.') {
                return end;
            }
            label = i + 1;
        }
    }

    private static boolean isTopLevel(char[] chars, int from, int to) {
        for (int i = from; i < to; i++) {
            if (!isAsciiLetter(chars[i])) {
                return false;
            }
        }
        return to - from >= 2;
    }

    private static long handle(char[] chars, int from, int sign, int to) {
        if (isWordBefore(chars, from, sign)) {
            return -1;
        }
        boolean letter = false;
        int end = sign + 1;
        while (end < to) {
            int codePoint = Character.codePointAt(chars, end, to);
            if (!isWord(codePoint) && !isMark(codePoint)) {
                break;
            }
            letter |= has(codePoint, LETTERS);
            end += Character.charCount(codePoint);
        }
        return letter ? span(sign, end) : -1;
    }

    private static final int LETTERS =
            KindFlags.LETTER | KindFlags.HANGUL | KindFlags.KATAKANA | KindFlags.HIRAGANA | KindFlags.IDEOGRAPH;

    private static int urlEnd(char[] chars, int from, int to) {
        int end = from;
        int open = 0;
        int closed = 0;
        while (end < to) {
            int codePoint = Character.codePointAt(chars, end, to);
            if (!isUrlCharacter(codePoint)) {
                break;
            }
            open += codePoint == '(' ? 1 : 0;
            closed += codePoint == ')' ? 1 : 0;
            end += Character.charCount(codePoint);
        }
        while (end > from && (isClosing(chars[end - 1]) || (chars[end - 1] == ')' && closed > open))) {
            closed -= chars[--end] == ')' ? 1 : 0;
        }
        return end;
    }

    private static boolean isUrlCharacter(int c) {
        return c < 0x7F
                ? c > ' ' && "\"<>\\^`{|}".indexOf(c) < 0
                : has(c, LETTERS | KindFlags.DIGIT | KindFlags.EMOJI) || isMark(c);
    }

    private static boolean isClosing(char c) {
        return ".,;:!?'*[]".indexOf(c) >= 0;
    }

    private static boolean isMark(int codePoint) {
        WordClass wordClass = WordClass.of(Characters.properties(codePoint) & Characters.CLASS_MASK);
        return wordClass == WordClass.EXTEND || wordClass == WordClass.ZWJ;
    }

    private static boolean isWordBefore(char[] chars, int from, int at) {
        return at > from && isWord(Character.codePointBefore(chars, at, from));
    }

    /** Tests for an underscore, or a letter or digit of any script. */
    private static boolean isWord(int codePoint) {
        return codePoint == '_' || has(codePoint, LETTERS | KindFlags.DIGIT);
    }

    private static boolean has(int codePoint, int content) {
        return (Characters.properties(codePoint) >>> Characters.CONTENT_SHIFT & content) != 0;
    }

    private static boolean isMailChar(char c) {
        return isAsciiLetterOrDigit(c) || c == '.' || c == '_' || c == '%' || c == '+' || c == '-';
    }

    private static boolean isHostChar(char c) {
        return isAsciiLetterOrDigit(c) || c == '-';
    }

    private static boolean isAsciiLetterOrDigit(char c) {
        return isAsciiLetter(c) || (c >= '0' && c <= '9');
    }

    private static boolean isAsciiLetter(char c) {
        return (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
    }
}
