package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.LineCounts;
import org.parasift.features.internal.text.LineKeys;

/** Gives the log counts of other articles and sites that contain a paragraph's line or template. */
public record MemoryColumns() implements DenseFamily {
    private static final List<Column> COLUMNS = List.of(
            Column.number("memory:line-articles", 0.1, 1, 1.5, 2.5, 4),
            Column.number("memory:line-sites", 0.1, 1, 1.5, 2.5, 4),
            Column.number("memory:template-articles", 0.1, 1, 1.5, 2.5, 4),
            Column.number("memory:template-sites", 0.1, 1, 1.5, 2.5, 4));

    @Override
    public String line() {
        return "site-memory";
    }

    @Override
    public List<Column> columns() {
        return COLUMNS;
    }

    @Override
    public void requireKnowledge(Knowledge knowledge) {
        if (knowledge.memory().isEmpty()) {
            throw new IllegalArgumentException("the recipe requires a line memory");
        }
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
        LineCounts seen = page.seenLines();
        fill(seen, seen.row(LineKeys.line(page.text(), paragraph)), into, at);
        fill(seen, seen.row(LineKeys.template(page.text(), paragraph)), into, at + 2);
    }

    private static void fill(LineCounts seen, int row, float[] into, int at) {
        into[at] = row < 0 ? 0 : (float) StrictMath.log1p(seen.articles(row));
        into[at + 1] = row < 0 ? 0 : (float) StrictMath.log1p(seen.sites(row));
    }
}
