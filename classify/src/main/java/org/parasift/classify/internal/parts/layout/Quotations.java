package org.parasift.classify.internal.parts.layout;

import java.util.BitSet;
import org.parasift.classify.internal.parts.segmenter.ParagraphDivider;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.classify.internal.text.Punctuation;
import org.parasift.features.internal.text.Chars;

/** Gives quoted speech the double quotation marks that the models know best, whatever its style. */
final class Quotations {
    private static final String OPENING_MARKS = "\"“'‘";
    private static final String BEFORE_OPENING = ":([—–";
    private static final String PUNCTUATION = ".,!?…";

    /** Single marks around fewer words enclose a name or a term. */
    private static final int SHORTEST_SPEECH = 3;

    /** Scripts from this character on are written with corner brackets, and the models know them there. */
    private static final char FIRST_CJK = 0x2E80;

    private Quotations() {}

    /** Replaces the marks of a paragraph. The result is the same object if nothing changes. */
    @SuppressWarnings("ReferenceEquality") // a text without single marks is returned as it is
    static MappedText withDoubleMarks(MappedText paragraph) {
        if (!paragraph.mayHave(Punctuation.OTHER_QUOTE | Punctuation.SINGLE_QUOTE)) {
            return paragraph;
        }
        MappedText result = paragraph.mayHave(Punctuation.OTHER_QUOTE) && hasOtherMarks(paragraph.text())
                ? replaceOtherMarks(paragraph)
                : paragraph;
        String text = result.text();
        String replaced = hasOpening(text, '\'') || hasOpening(text, '‘') ? replaceSingleMarks(text) : text;
        return replaced == text ? result : result.with(replaced);
    }

    /** Tests whether a mark opens a quotation anywhere in a text. Most single marks are apostrophes. */
    private static boolean hasOpening(String text, char mark) {
        for (int at = text.indexOf(mark); at >= 0; at = text.indexOf(mark, at + 1)) {
            if (isOpening(text, at)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasOtherMarks(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) >= '«' && Punctuation.OTHER_QUOTES.indexOf(text.charAt(at)) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Replaces pairs only, because a single guillemet is usually an arrow. {@code « Oui. »} loses its spaces. */
    private static MappedText replaceOtherMarks(MappedText paragraph) {
        String text = paragraph.text();
        char[] chars = text.toCharArray();
        BitSet innerSpaces = new BitSet();
        int open = -1;
        for (int at = 0; at < chars.length; at++) {
            if (open >= 0 && closes(chars[at], text.charAt(open))) {
                chars[open] = '“';
                chars[at] = '”';
                innerSpaces.set(open + 1, Chars.isSpace(chars[open + 1]));
                innerSpaces.set(at - 1, Chars.isSpace(chars[at - 1]));
                open = -1;
            } else if (opens(text, at) && (open < 0 || !isSingle(chars[at]))) {
                open = at;
            }
        }
        return paragraph.with(new String(chars)).without(innerSpaces);
    }

    private static boolean opens(String text, int at) {
        return switch (text.charAt(at)) {
            case '„', '«', '‹' -> true;
            case '»', '›', '‚' -> isOpening(text, at);
            case '「' -> at + 1 < text.length() && text.charAt(at + 1) < FIRST_CJK;
            default -> false;
        };
    }

    /** Inside other marks, these enclose a quotation within the quotation. */
    private static boolean isSingle(char mark) {
        return mark == '‹' || mark == '›' || mark == '‚';
    }

    private static boolean closes(char mark, char opening) {
        return switch (opening) {
            case '„' -> mark == '“' || mark == '”' || mark == '"';
            case '‚' -> mark == '‘';
            case '「' -> mark == '」';
            case '‹' -> mark == '›';
            case '›' -> mark == '‹';
            case '«' -> mark == '»';
            default -> mark == '«';
        };
    }

    /** Headlines put terms and slogans in single marks, so only those of a complete sentence count. */
    private static String replaceSingleMarks(String text) {
        if (!SentenceBoundaries.isTerminated(text, text.length()) && text.length() < ParagraphDivider.MERGED_ARTICLE) {
            return text;
        }
        char[] chars = null;
        boolean inDoubleMarks = false;
        int open = -1;
        int words = 0;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == ' ') {
                words++;
            } else if (c == '"' || c == '“' || c == '”') {
                inDoubleMarks = c == '"' ? isOpening(text, at) : c == '“';
            } else if (!inDoubleMarks && (c == '\'' || c == '‘') && isOpening(text, at)) {
                if (isUnclosedSpeech(text, open, words)) {
                    chars = chars == null ? text.toCharArray() : chars;
                    chars[open] = '“';
                }
                open = at;
                words = 1;
            } else if (!inDoubleMarks && open >= 0 && (c == '\'' || c == '’') && !isApostrophe(text, at)) {
                if (words >= SHORTEST_SPEECH && touchesPunctuation(text, at)) {
                    chars = chars == null ? text.toCharArray() : chars;
                    chars[open] = '“';
                    chars[at] = '”';
                }
                open = -1;
            }
        }
        if (isUnclosedSpeech(text, open, words)) {
            chars = chars == null ? text.toCharArray() : chars;
            chars[open] = '“';
        }
        return chars == null ? text : new String(chars);
    }

    /** Speech of several paragraphs is closed only after the last. */
    private static boolean isUnclosedSpeech(String text, int open, int words) {
        return open >= 0 && words >= SHORTEST_SPEECH && (open < 2 || ":.!?".indexOf(text.charAt(open - 2)) >= 0);
    }

    private static boolean isOpening(String text, int at) {
        boolean startsWord =
                at == 0 || Chars.isSpace(text.charAt(at - 1)) || BEFORE_OPENING.indexOf(text.charAt(at - 1)) >= 0;
        return startsWord && at + 1 < text.length() && Chars.isLetter(text.charAt(at + 1));
    }

    // don't      the soldiers' camp
    private static boolean isApostrophe(String text, int at) {
        return (at + 1 < text.length() && Chars.isLetter(text.charAt(at + 1)) && Chars.isLetter(text.charAt(at - 1)))
                || (text.charAt(at - 1) == 's' && !touchesPunctuation(text, at));
    }

    private static boolean touchesPunctuation(String text, int at) {
        return PUNCTUATION.indexOf(text.charAt(at - 1)) >= 0
                || (at + 1 < text.length() && PUNCTUATION.indexOf(text.charAt(at + 1)) >= 0);
    }

    /** Puts the sentences of a block quote in quotation marks. Without them, speech reads like the publisher's own words. */
    static String ofBlockQuote(String text) {
        return startsWithMark(text) || !SentenceBoundaries.isTerminated(text, text.length()) ? text : '“' + text + '”';
    }

    static boolean startsWithMark(String text) {
        return !text.isEmpty() && OPENING_MARKS.indexOf(text.charAt(0)) >= 0;
    }

    /** Replaces curly double marks with straight ones, once their direction is no longer needed. */
    static String straightened(String text) {
        if (text.indexOf('“') < 0 && text.indexOf('”') < 0) {
            return text;
        }
        char[] chars = text.toCharArray();
        for (int at = 0; at < chars.length; at++) {
            if (chars[at] == '“' || chars[at] == '”') {
                chars[at] = '"';
            }
        }
        return new String(chars);
    }
}
