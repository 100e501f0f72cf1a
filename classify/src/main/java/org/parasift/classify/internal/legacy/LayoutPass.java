package org.parasift.classify.internal.legacy;

import java.util.function.Function;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Replaces an article with its {@link Layout}, which removes Markdown syntax and joins broken lines into units. */
public final class LayoutPass implements Pass {
    private final PreparedText text;
    private final Function<Article, Layout> rules;

    /** Creates the pass for the layout rules that a model was trained with. */
    public LayoutPass(PreparedText text, Function<Article, Layout> rules) {
        this.text = text;
        this.rules = rules;
    }

    @Override
    public void run(UnitTable table) {
        Article article = text.source();
        if (article == null) {
            table.addSingleText(text.length());
            return;
        }
        Layout layout = rules.apply(article);
        text.open(article, layout);
        for (Paragraph paragraph : layout.article().paragraphs()) {
            table.addUnit(paragraph.start(), paragraph.end());
            table.get(paragraph.index()).isTable = layout.isTable(paragraph.index());
        }
        for (int line = 0; line < layout.lines(); line++) {
            table.addLine(layout.paragraphOf(line));
        }
    }
}
