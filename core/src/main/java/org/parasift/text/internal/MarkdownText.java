package org.parasift.text.internal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/**
 * Removes Markdown syntax, leaving the text of links, the descriptions of images and the words of headings and
 * emphasis. List markers are kept, because plain text has them too.
 */
public final class MarkdownText {
    /** Text without these characters has no Markdown syntax, except links. */
    private static final String SIGNS = "*_\\#";

    /** Marks a character for removal. */
    private static final char GONE = 0;

    private static final int MAX_TARGET_LENGTH = 4000;

    private MarkdownText() {}

    /**
     * Removes the Markdown syntax from an article.
     *
     * @param article the article
     * @return an article with the same paragraph indices, or the same object if nothing changes
     */
    public static Article plain(Article article) {
        if (isPlain(article.text())) {
            return article;
        }
        List<Paragraph> paragraphs = article.paragraphs();
        StringBuilder text = new StringBuilder(article.text().length());
        List<Paragraph> plain = new ArrayList<>(paragraphs.size());
        boolean changed = false;
        for (Paragraph paragraph : paragraphs) {
            String marked = article.text(paragraph);
            String line = plain(marked);
            changed |= !line.equals(marked);
            if (!plain.isEmpty()) {
                text.append('\n');
            }
            plain.add(
                    new Paragraph(paragraph.index(), paragraph.block(), text.length(), text.length() + line.length()));
            text.append(line);
        }
        return changed ? new Article(article.id(), text.toString(), plain) : article;
    }

    /** Removes the Markdown syntax from a line, unless that would leave it empty. */
    static String plain(String line) {
        if (isPlain(line)) {
            return line;
        }
        String plain = ParagraphSplitter.trim(withoutMarks(line, heading(line)));
        return plain.isEmpty() ? line : plain;
    }

    /**
     * Tests for a level-one heading such as {@code # Title}.
     *
     * @param line the line
     * @return whether it starts with one hash sign and a space
     */
    public static boolean isMainHeading(String line) {
        return heading(line) == 2;
    }

    /**
     * {@return whether a line consists of links or images, apart from a list marker}
     *
     * @param line the line
     */
    public static boolean isLinks(String line) {
        if (!line.contains("](")) {
            return false;
        }
        int[] closings = closings(line);
        int[] open = new int[line.length()]; // the value of `outside` at each open bracket
        int depth = 0;
        int outside = 0;
        boolean any = false;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '[') {
                open[depth++] = outside;
            } else if (c == ']' && depth > 0) {
                int before = open[--depth];
                int end = i + 1 < line.length() && line.charAt(i + 1) == '(' ? closings[i + 1] : -1;
                if (end > 0 && end - i - 2 <= MAX_TARGET_LENGTH) {
                    outside = before;
                    any = true;
                    i = end;
                }
            } else if (Character.isLetter(c) || (Character.isDigit(c) && (any || depth > 0))) {
                outside++;
            }
        }
        return any && outside == 0;
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < SIGNS.length(); i++) {
            if (text.indexOf(SIGNS.charAt(i)) >= 0) {
                return false;
            }
        }
        return text.indexOf(']') < 0 || !text.contains("](");
    }

    /** Returns the offset after a heading's prefix of up to six hash signs and a space, or 0 if there is none. */
    private static int heading(String line) {
        int marks = 0;
        while (marks < 6 && line.startsWith("#", marks)) {
            marks++;
        }
        return line.startsWith(" ", marks) ? marks + 1 : 0;
    }

    private static String withoutMarks(String line, int from) {
        char[] kept = new char[line.length()];
        int[] open = new int[8]; // the position in `kept` of each open bracket
        int depth = 0;
        int size = 0;
        int[] closings = closings(line);
        int starCloses = -1; // the end of the last single-asterisk emphasis, or the line's length if unclosed
        for (int i = from; i < line.length(); i++) {
            char c = line.charAt(i);
            char next = i + 1 < line.length() ? line.charAt(i + 1) : ' ';
            if (c == '[') {
                open = depth == open.length ? Arrays.copyOf(open, 2 * depth) : open;
                open[depth++] = size;
                kept[size++] = c;
            } else if (c == ']' && depth > 0) {
                int begin = open[--depth];
                int end = next == '(' ? closings[i + 1] : -1;
                if (end < 0 || end - i - 2 > MAX_TARGET_LENGTH) {
                    kept[size++] = c;
                } else {
                    kept[begin] = GONE;
                    if (begin > 0 && kept[begin - 1] == '!') {
                        kept[begin - 1] = GONE;
                    }
                    i = end;
                }
            } else if (c == '\\' && next > ' ' && next <= '~' && !Character.isLetterOrDigit(next)) {
                kept[size++] = next;
                i++;
            } else if ((c == '*' || c == '_') && next == c) {
                i++;
            } else if (c == '*' && i > starCloses && opens(line, i)) {
                starCloses = closing(line, i + 1);
                if (starCloses == line.length()) {
                    kept[size++] = c;
                }
            } else if (c == '*' ? i != starCloses : c != '_' || !isWordBorder(line, i)) {
                kept[size++] = c;
            }
        }
        int left = 0;
        for (int i = 0; i < size; i++) {
            if (kept[i] != GONE) {
                kept[left++] = kept[i];
            }
        }
        return new String(kept, 0, left);
    }

    /** Returns the position of the match for each opening parenthesis, or -1 if it is unclosed. */
    private static int[] closings(String line) {
        int[] closings = new int[line.length()];
        int open = -1; // the innermost open parenthesis; its entry links to the enclosing one
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '(') {
                closings[i] = open;
                open = i;
            } else if (c == ')' && open >= 0) {
                int around = closings[open];
                closings[open] = i;
                open = around;
            }
        }
        while (open >= 0) {
            int around = closings[open];
            closings[open] = -1;
            open = around;
        }
        return closings;
    }

    /** Returns the position of the next asterisk that closes emphasis, or the line's length. */
    private static int closing(String line, int from) {
        int i = from;
        while (i < line.length() && (line.startsWith("**", i) || line.charAt(i) != '*' || !closes(line, i))) {
            i += line.startsWith("**", i) ? 2 : 1;
        }
        return Math.min(i, line.length());
    }

    /** Tests whether the delimiter at {@code i} can open emphasis: before text, and not inside a word. */
    private static boolean opens(String line, int i) {
        return !isWord(line, i - 1) && i + 1 < line.length() && !Character.isWhitespace(line.charAt(i + 1));
    }

    /** Tests whether the delimiter at {@code i} can close emphasis: after text, and not inside a word. */
    private static boolean closes(String line, int i) {
        return !isWord(line, i + 1) && !Character.isWhitespace(line.charAt(i - 1));
    }

    private static boolean isWordBorder(String line, int i) {
        return isWord(line, i - 1) != isWord(line, i + 1);
    }

    private static boolean isWord(String line, int i) {
        return i >= 0 && i < line.length() && Character.isLetterOrDigit(line.charAt(i));
    }
}
