package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.ParagraphLayout;

/**
 * The position of the paragraph in the article.
 *
 * @param blocks whether to include its position within its block, which helps only if all texts have the same
 *     layout
 */
public record PositionColumns(boolean blocks) implements DenseFamily {
    /** The maximum number of paragraphs of the same block that are counted in each direction. */
    private static final int FAR = 20;

    /** The number of block columns, which come last. */
    private static final int OF_BLOCKS = 3;

    private static final List<Column> COLUMNS = List.of(
            Column.number("position:index", 1, 2, 3, 5),
            Column.number("position:from-end", 1, 2, 3, 5, 8),
            Column.number("position:share", 0.1, 0.25, 0.5, 0.75, 0.9),
            Column.number("position:article-size", 2, 5, 10, 20, 40),
            Column.number("position:words-before", 0.05, 0.25, 0.5, 0.75, 0.95),
            Column.number("position:prose-before", 1, 2, 4),
            Column.number("position:prose-after", 1, 2, 4),
            Column.number("position:prose-share", 0.25, 0.5, 0.75),
            Column.number("position:article-words", 100, 250, 500, 1000),
            Column.flag("position:block-first"),
            Column.flag("position:block-last"),
            Column.number("position:block-size", 2, 3, 5, 10));

    /** Creates the family with block positions. */
    public PositionColumns() {
        this(true);
    }

    @Override
    public String line() {
        return "position" + (blocks ? "" : " blocks=no");
    }

    @Override
    public List<Column> columns() {
        return blocks ? COLUMNS : COLUMNS.subList(0, COLUMNS.size() - OF_BLOCKS);
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
        ArticleText text = page.text();
        ParagraphLayout layout = page.layout();
        int size = text.paragraphs();
        int words = Math.max(1, text.tokens().size());
        into[at++] = paragraph;
        into[at++] = size - 1 - paragraph;
        into[at++] = size == 1 ? 0 : (float) paragraph / (size - 1);
        into[at++] = size;
        into[at++] = (float) text.firstToken(paragraph) / words;
        into[at++] = layout.proseBefore(paragraph);
        into[at++] = layout.proseBefore(size) - layout.proseBefore(paragraph + 1);
        into[at++] = (float) layout.proseBefore(size) / size;
        into[at++] = words;
        if (blocks) {
            fillBlock(text, paragraph, into, at);
        }
    }

    private static void fillBlock(ArticleText text, int paragraph, float[] into, int at) {
        int block = text.block(paragraph);
        int first = paragraph;
        while (first > 0 && paragraph - first < FAR && text.block(first - 1) == block) {
            first--;
        }
        int last = paragraph;
        while (last + 1 < text.paragraphs() && last - paragraph < FAR && text.block(last + 1) == block) {
            last++;
        }
        into[at] = first == paragraph ? 1 : 0;
        into[at + 1] = last == paragraph ? 1 : 0;
        into[at + 2] = last - first + 1;
    }
}
