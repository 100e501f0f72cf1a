package org.parasift.classify.internal.text.duplicate;

import java.util.regex.Pattern;
import org.parasift.classify.internal.text.Entities;
import org.parasift.classify.internal.text.markdown.Markdown;

/** Reduces a text to what its reader sees, without the punctuation inside words in which house styles differ. */
final class ComparedText {
    /** Markdown without these has only syntax that the tokenizer skips anyway. */
    private static final String MARKDOWN_SIGNS = "[*_`<\\";

    private static final Pattern TAG = Pattern.compile("</?[a-zA-Z][a-zA-Z0-9]*+(?:\\s[^<>=]*+=[^<>]*+)?\\s*+/?>");

    private ComparedText() {}

    /** For example, {@code the [U.S.](/us) will pay 1,000} becomes {@code the US will pay 1000}. */
    static String of(String text) {
        String visible = withoutMarkdown(text);
        String untagged =
                visible.indexOf('<') < 0 ? visible : TAG.matcher(visible).replaceAll(" ");
        return withoutSeparators(Entities.decode(untagged));
    }

    private static String withoutMarkdown(String text) {
        if (MARKDOWN_SIGNS.chars().allMatch(sign -> text.indexOf(sign) < 0)) {
            return text;
        }
        Markdown markdown = Markdown.read(text);
        StringBuilder visible = new StringBuilder(text.length());
        for (int at = markdown.nextVisible(0); at < text.length(); at = markdown.nextVisible(at + 1)) {
            visible.append(text.charAt(at));
        }
        return visible.toString();
    }

    private static String withoutSeparators(String text) {
        StringBuilder joined = new StringBuilder(text.length());
        int copied = 0;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if ((c == '.' && isInAbbreviation(text, at)) || (c == ',' && separatesThousands(text, at))) {
                joined.append(text, copied, at);
                copied = at + 1;
            }
        }
        return copied == 0 ? text : joined.append(text, copied, text.length()).toString();
    }

    /** The full stop follows a single letter, and precedes another or an apostrophe: U.S., p.m., U.N.'s. */
    private static boolean isInAbbreviation(String text, int at) {
        char next = charAt(text, at + 1);
        return isSingleLetter(text, at - 1) && (isSingleLetter(text, at + 1) || next == '\'' || next == '’');
    }

    private static boolean isSingleLetter(String text, int at) {
        return Character.isLetter(charAt(text, at))
                && !Character.isLetter(charAt(text, at - 1))
                && !Character.isLetter(charAt(text, at + 1));
    }

    private static boolean separatesThousands(String text, int at) {
        int end = at + 1;
        while (Character.isDigit(charAt(text, end))) {
            end++;
        }
        return Character.isDigit(charAt(text, at - 1)) && end - at - 1 == 3;
    }

    private static char charAt(String text, int at) {
        return at >= 0 && at < text.length() ? text.charAt(at) : ' ';
    }
}
