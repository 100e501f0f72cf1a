package org.parasift.classify.internal.text.markdown;

/** Recognizes addresses in angle brackets. A lenient reader accepts a URI that is wrapped at a hyphen. */
final class Autolinks {
    private static final int MIN_SCHEME = 2;
    private static final int MAX_SCHEME = 32;
    private static final int MAX_DOMAIN_LABEL = 63;

    private Autolinks() {}

    /** Returns the offset of the bracket that closes the autolink whose content is at {@code start}, or -1. */
    static int close(Source source, int start, int end) {
        int close = closeUri(source, start, end);
        return close >= 0 ? close : closeEmail(source, start, end);
    }

    private static int closeUri(Source source, int start, int end) {
        char[] chars = source.chars;
        int at = skipWord(source, start, end, "+.-");
        if (at - start < MIN_SCHEME
                || at - start > MAX_SCHEME
                || !Characters.isAsciiLetter(chars[start])
                || !source.has(at, end, ':')) {
            return -1;
        }
        while (at < end && chars[at] > ' ' && chars[at] != '<' && chars[at] != '>' && chars[at] != 0x7F) {
            at++;
            if (source.lenient && chars[at - 1] == '-' && at < end && Characters.isLineBreak(chars[at])) {
                at = source.skipWhitespace(at, end);
            }
        }
        return source.has(at, end, '>') ? at : -1;
    }

    private static int closeEmail(Source source, int start, int end) {
        int at = skipWord(source, start, end, ".!#$%&'*+/=?^_`{|}~-");
        if (at == start || !source.has(at, end, '@')) {
            return -1;
        }
        do {
            int label = at + 1;
            at = skipWord(source, label, end, "-");
            if (at == label
                    || at - label > MAX_DOMAIN_LABEL
                    || source.chars[label] == '-'
                    || source.chars[at - 1] == '-') {
                return -1;
            }
        } while (source.has(at, end, '.'));
        return source.has(at, end, '>') ? at : -1;
    }

    private static int skipWord(Source source, int from, int end, String punctuation) {
        int at = from;
        while (at < end
                && (Characters.isAsciiLetterOrDigit(source.chars[at]) || punctuation.indexOf(source.chars[at]) >= 0)) {
            at++;
        }
        return at;
    }
}
