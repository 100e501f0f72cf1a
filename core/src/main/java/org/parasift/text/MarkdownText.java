package org.parasift.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Removes Markdown syntax, leaving the text of links, the descriptions of images and the words of headings and
 * emphasis. List markers are kept, because plain text has them too.
 */
public final class MarkdownText {
    /** Text without any of these has no marks. */
    private static final String SIGNS = "*_\\#";

    /** In place of a mark that is taken out. */
    private static final char GONE = 0;

    /** Chars of the longest target of a link. */
    private static final int LONGEST_TARGET = 4000;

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

    /** The line without the marks of Markdown; as it is where nothing else would be left. */
    static String plain(String line) {
        if (isPlain(line)) {
            return line;
        }
        String plain = WhiteSpace.trim(withoutMarks(line, heading(line)));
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
     * Tests whether a line consists of links or images, apart from a list marker.
     *
     * @param line the line
     * @return whether all its words are in links
     */
    public static boolean isLinks(String line) {
        if (!line.contains("](")) {
            return false;
        }
        int[] closings = closings(line);
        int[] open = new int[line.length()]; // how many letters and digits stood before each open bracket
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
                if (end > 0 && end - i - 2 <= LONGEST_TARGET) {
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

    /** Where the words of a heading begin, behind up to six signs and a space; 0 if the line is none. */
    private static int heading(String line) {
        int marks = 0;
        while (marks < 6 && line.startsWith("#", marks)) {
            marks++;
        }
        return line.startsWith(" ", marks) ? marks + 1 : 0;
    }

    private static String withoutMarks(String line, int from) {
        char[] kept = new char[line.length()];
        int[] open = new int[8]; // where in kept the text of each open bracket begins
        int depth = 0;
        int size = 0;
        int[] closings = closings(line);
        int starCloses = -1; // where the last emphasis by one star ends; the line's length if one has no end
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
                if (end < 0 || end - i - 2 > LONGEST_TARGET) {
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

    /** For each opening parenthesis where it is closed; -1 if it is not. */
    private static int[] closings(String line) {
        int[] closings = new int[line.length()];
        int open = -1; // the innermost; until it is closed it holds the one around it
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

    /** The next star after which emphasis ends; the line's length if there is none. */
    private static int closing(String line, int from) {
        int i = from;
        while (i < line.length() && (line.startsWith("**", i) || line.charAt(i) != '*' || !closes(line, i))) {
            i += line.startsWith("**", i) ? 2 : 1;
        }
        return Math.min(i, line.length());
    }

    /** Whether emphasis can begin with the mark at {@code i}: before a word, not within one. */
    private static boolean opens(String line, int i) {
        return !isWord(line, i - 1) && i + 1 < line.length() && !Character.isWhitespace(line.charAt(i + 1));
    }

    /** Whether emphasis can end with the mark at {@code i}: after text, not within a word. */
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
