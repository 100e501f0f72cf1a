package org.parasift.classify.internal.text.lines;

import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** The input of a {@link LineJoiner}: the lines of an article, without page numbers and running headers. */
public final class TextLines {
    private static final int WIDEST_COLUMN = 130;

    /** Fewer breaks in mid-sentence do not show the width of a column. */
    private static final int MIN_BREAKS = 4;

    private final Article marked;
    private final Article plain;
    private final String[] texts;
    private final int[] indices;
    private final IntPredicate isFixed;

    /**
     * Selects some lines of an article.
     *
     * @param marked the article with its Markdown syntax
     * @param texts the text of every line of {@code plain}
     * @param indices the selected lines
     * @param isFixed tests whether a line of the article is part of a table or a heading
     */
    TextLines(Article marked, Article plain, String[] texts, int[] indices, IntPredicate isFixed) {
        this.marked = marked;
        this.plain = plain;
        this.texts = texts;
        this.indices = indices;
        this.isFixed = isFixed;
    }

    /** Returns the text of each paragraph of an article. */
    static String[] texts(Article article) {
        String[] texts = new String[article.paragraphs().size()];
        for (int p = 0; p < texts.length; p++) {
            texts[p] = article.text(p);
        }
        return texts;
    }

    /** Returns the whole article without Markdown syntax. */
    public Article article() {
        return plain;
    }

    /** Returns the number of lines. */
    public int size() {
        return indices.length;
    }

    /** Returns a line's index in the article. */
    public int index(int line) {
        return indices[line];
    }

    /** Returns a line without Markdown syntax, or an empty string if there is no such line. */
    public String text(int line) {
        return line < 0 || line >= indices.length ? "" : texts[indices[line]];
    }

    /** Returns the first character of a line as it was written, which may be Markdown syntax. */
    public char firstMarkedChar(int line) {
        Paragraph paragraph = marked.paragraphs().get(indices[line]);
        return marked.text().charAt(paragraph.start());
    }

    /** Returns whether a line may be joined with the next. Table rows and underlined headings may not. */
    public boolean canJoin(int line) {
        return !isFixed.test(indices[line]) && !isFixed.test(indices[line + 1]);
    }

    /** Returns whether a page number or a running header lies between a line and the next. */
    public boolean isBeforePageBreak(int line) {
        return indices[line] + 1 < indices[line + 1];
    }

    /** Returns whether there is a blank line between a line and the next. */
    public boolean isBeforeBlankLine(int line) {
        return plain.paragraphs().get(indices[line]).block()
                != plain.paragraphs().get(indices[line + 1]).block();
    }

    /** Returns the width at which lines break in mid-sentence, or 0 if they do not break at a common width. */
    public int columnWidth() {
        int[] broken = IntStream.range(0, size() - 1)
                .filter(k -> LineEnds.startsLowerCase(text(k + 1)) && text(k).indexOf(' ') > 0)
                .toArray();
        if (broken.length < Math.max(MIN_BREAKS, size() / 5)) {
            return 0;
        }
        int width = IntStream.of(broken).map(k -> text(k).length()).sorted().toArray()[broken.length * 4 / 5];
        long full = IntStream.of(broken).filter(k -> isFull(k, width)).count();
        return width <= WIDEST_COLUMN && 10 * full >= 7L * broken.length ? width : 0;
    }

    /** Returns whether a line ends because the next word does not fit. Proportional fonts make the width vary. */
    boolean isFull(int line, int width) {
        int longer = Math.max(text(line).length(), text(line + 1).length());
        return lengthWithNextWord(line) > 0.85 * width && longer <= 1.25 * width;
    }

    /** Returns the length that a line would have with the first word of the next. */
    public int lengthWithNextWord(int line) {
        String next = text(line + 1);
        int word = next.indexOf(' ') < 0 ? next.length() : next.indexOf(' ');
        return text(line).length() + 1 + word;
    }
}
