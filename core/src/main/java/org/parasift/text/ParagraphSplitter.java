package org.parasift.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Splits plain text into paragraphs. A paragraph is a non-blank line without its leading and trailing whitespace and
 * invisible characters. The line terminators are LF, CR, CRLF, vertical tab, form feed, next line (U+0085), line separator
 * (U+2028) and paragraph separator (U+2029).
 *
 * <p>A block is a run of paragraphs with no blank line between them. Separating paragraphs by blank lines or by single line
 * breaks therefore changes only their block numbers. A form feed or another rare terminator next to a line feed does not
 * count as a blank line.
 *
 * <pre>{@code
 * ParagraphSplitter.split("a1", "Title\n\n  First line.\nSecond line.\n").paragraphs()
 *     => (0, block 0, "Title"), (1, block 1, "First line."), (2, block 1, "Second line.")
 * }</pre>
 */
public final class ParagraphSplitter {
    private static final String LINE_ENDS = "\n\r\u000B\f\u0085\u2028\u2029";

    private ParagraphSplitter() {}

    /**
     * Splits a text into paragraphs. Any sequence of characters is accepted.
     *
     * @param id the name of the article
     * @param text the text to split
     * @return the article, which has no paragraphs if the text is blank
     */
    public static Article split(String id, String text) {
        List<Paragraph> paragraphs = new ArrayList<>();
        int block = 0;
        // Line ends since the last paragraph.
        int usual = 0;
        int rare = 0;
        int length = text.length();
        int[] next = new int[LINE_ENDS.length()];
        Arrays.fill(next, -1);
        for (int line = 0; line < length; ) {
            int lineEnd = lineEnd(text, line, next);
            int start = WhiteSpace.skip(text, line, lineEnd);
            if (start < lineEnd) {
                boolean blankBefore = usual > 1 || (usual == 0 && rare > 1);
                block += blankBefore && !paragraphs.isEmpty() ? 1 : 0;
                int end = WhiteSpace.skipBack(text, start, lineEnd);
                paragraphs.add(new Paragraph(paragraphs.size(), block, start, end));
                usual = 0;
                rare = 0;
            }
            line = lineEnd + 1;
            if (lineEnd < length && WhiteSpace.isRareLineEnd(text.charAt(lineEnd))) {
                rare++;
            } else {
                usual++;
                line += text.startsWith("\r\n", lineEnd) ? 1 : 0;
            }
        }
        return new Article(id, text, paragraphs);
    }

    /**
     * Returns the end of the line that starts at an offset. {@code next} remembers the next occurrence of each of the
     * {@link #LINE_ENDS}. Seven vectorized searches are faster than one loop over the characters.
     */
    private static int lineEnd(String text, int start, int[] next) {
        int end = text.length();
        for (int i = 0; i < next.length; i++) {
            if (next[i] < start) {
                int found = text.indexOf(LINE_ENDS.charAt(i), start);
                next[i] = found < 0 ? text.length() : found;
            }
            end = Math.min(end, next[i]);
        }
        return end;
    }

    /**
     * Removes leading and trailing line breaks, and the whitespace and invisible characters that {@link #split} removes
     * from a line.
     *
     * @param text the text to trim
     * @return the trimmed text
     */
    public static String trim(String text) {
        return WhiteSpace.trim(text);
    }

    /**
     * {@return whether a character ends a line, as both characters of a CRLF pair do}
     *
     * @param c the character
     */
    public static boolean isLineEnd(char c) {
        return c <= '\r' ? c >= '\n' : c >= '\u0085' && WhiteSpace.isRareLineEnd(c);
    }
}
