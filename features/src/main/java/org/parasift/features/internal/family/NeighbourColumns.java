package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.ParagraphLayout;
import org.parasift.features.internal.text.ParagraphLayout.Ending;

/** Describes the shape of the preceding and following paragraphs. */
public record NeighbourColumns() implements DenseFamily {
    private static final List<Column> COLUMNS = List.of(
            Column.number("neighbours:before-chars", 1, 40, 80, 110, 240),
            Column.flag("neighbours:before-headline"),
            Column.flag("neighbours:before-colon"),
            Column.number("neighbours:after-chars", 1, 40, 80, 110, 240),
            Column.flag("neighbours:after-headline"));

    @Override
    public String line() {
        return "neighbours";
    }

    @Override
    public List<Column> columns() {
        return COLUMNS;
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
        ArticleText text = page.text();
        ParagraphLayout layout = page.layout();
        boolean before = paragraph > 0;
        boolean after = paragraph + 1 < page.paragraphs();
        into[at++] = before ? text.length(paragraph - 1) : 0;
        into[at++] = before && layout.headline(paragraph - 1) ? 1 : 0;
        into[at++] = before && layout.ending(paragraph - 1) == Ending.COLON ? 1 : 0;
        into[at++] = after ? text.length(paragraph + 1) : 0;
        into[at] = after && layout.headline(paragraph + 1) ? 1 : 0;
    }
}
