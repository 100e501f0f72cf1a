package org.parasift.classify.internal.text.html;

import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.text.ParagraphSplitter;

/** Decides whether a value, such as a table cell, is HTML. Text without {@code <} costs one search for that character per call. */
public final class HtmlCheck {
    private static final String BLOCKS = "p|div|section|article|h[1-6]|[uod]l|li|blockquote|figure|table|pre|center";
    private static final String INLINE = "a|b|i|u|em|strong|span|font|small|su[bp]|cite|q|code";

    /** A tag that nobody writes in prose. */
    private static final Pattern TAG = Pattern.compile("(?i)</(" + BLOCKS + "|" + INLINE + ")\\s*>|<[bh]r\\s*/?>");

    private static final Pattern BLOCK_TAG = Pattern.compile("(?i)</(" + BLOCKS + ")\\s*>|<hr\\s*/?>");

    private static final Pattern DOCUMENT = Pattern.compile("(?i)<(!doctype\\s+html|(html|head|body)[\\s>])");
    private static final int HEAD = 4096;

    private HtmlCheck() {}

    /** Returns whether a value is a page, or has a tag outside its {@link MarkdownLiterals}. */
    public static boolean isHtml(String value) {
        return value.indexOf('<') >= 0 && (isPage(value) || isFragment(value, TAG));
    }

    /** Returns whether a value is HTML with more than inline tags, so that only a parser can find its paragraphs. */
    static boolean hasBlocks(String value) {
        return isPage(value) || isFragment(value, BLOCK_TAG);
    }

    /** Returns whether a value is a complete HTML document rather than text or a fragment. */
    public static boolean isPage(String value) {
        int tag = value.indexOf('<');
        return tag >= 0
                && tag < HEAD
                && ParagraphSplitter.trim(value.substring(0, tag)).isEmpty()
                && DOCUMENT.matcher(value)
                        .region(tag, Math.min(HEAD, value.length()))
                        .find();
    }

    private static boolean isFragment(String value, Pattern tags) {
        if (!hasTag(value, tags, at -> true)) {
            return false;
        }
        // Only code and tables can hold a tag.
        if (value.indexOf('`') < 0 && value.indexOf('|') < 0) {
            return true;
        }
        BitSet literal = MarkdownLiterals.in(value);
        return hasTag(value, tags, at -> !literal.get(at));
    }

    /** Returns whether a value has a tag anywhere, even in Markdown code. */
    public static boolean hasTag(String value) {
        return hasTag(value, TAG, at -> true);
    }

    /** Tries the pattern only where a tag can start; a search would try it at every character. */
    private static boolean hasTag(String value, Pattern tags, IntPredicate counts) {
        Matcher tag = tags.matcher(value);
        for (int at = value.indexOf('<'); at >= 0; at = value.indexOf('<', at + 1)) {
            if (counts.test(at) && tag.region(at, value.length()).lookingAt()) {
                return true;
            }
        }
        return false;
    }
}
