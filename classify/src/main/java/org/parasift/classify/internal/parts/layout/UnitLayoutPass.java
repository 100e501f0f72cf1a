package org.parasift.classify.internal.parts.layout;

import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.text.StyledLetters;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Replaces an article with its {@link UnitLayout}: Markdown is read, broken lines are joined and merged ones divided. */
public record UnitLayoutPass(PreparedText text, UnitReader reader) implements Pass {
    @Override
    public void run(UnitTable table) {
        Article article = text.source();
        if (article == null) {
            if (reader.readsTypography() && StyledLetters.mayOccur(text.page().chars(), 0, text.length())) {
                text.open(StyledLetters.plain(new String(text.page().chars(), 0, text.length())));
            }
            table.addSingleText(text.length());
            return;
        }
        // The story of a web page has no source, and its blocks are real paragraphs.
        UnitLayout units = reader.read(article, table.source() != null);
        Layout layout = units.layout();
        text.open(layout.article(), layout);
        for (Paragraph paragraph : layout.article().paragraphs()) {
            table.addUnit(paragraph.start(), paragraph.end());
            table.get(paragraph.index()).isTable = layout.isTable(paragraph.index());
        }
        table.setLayout(units, article.paragraphs().size());
    }
}
