package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.ParagraphLayout;

/** Describes the run of consecutive headlines around a paragraph. Lists of links to other articles form such runs. */
public record RunColumns() implements DenseFamily {
    /** The maximum number of headlines that are counted in each direction. */
    private static final int FAR = 40;

    private static final List<Column> COLUMNS = List.of(
            Column.number("runs:length", 1, 2, 3, 5),
            Column.number("runs:left", 1, 2, 3, 5),
            Column.flag("runs:to-end"),
            Column.flag("runs:first"));

    @Override
    public String line() {
        return "runs";
    }

    @Override
    public List<Column> columns() {
        return COLUMNS;
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
        ParagraphLayout layout = page.layout();
        boolean headline = layout.headline(paragraph);
        int first = paragraph;
        int last = paragraph;
        while (headline && first > 0 && paragraph - first < FAR && layout.headline(first - 1)) {
            first--;
        }
        while (headline && last + 1 < page.paragraphs() && last - paragraph < FAR && layout.headline(last + 1)) {
            last++;
        }
        into[at++] = headline ? last - first + 1 : 0;
        into[at++] = headline ? last - paragraph + 1 : 0;
        into[at++] = headline && last == page.paragraphs() - 1 ? 1 : 0;
        into[at] = headline && first == paragraph ? 1 : 0;
    }
}
