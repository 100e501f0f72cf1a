package org.parasift.classify.internal.pipeline;

import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;

/** Makes each paragraph of an article a unit. A single text is one unit. */
public record LinePass(PreparedText text) implements Pass {
    @Override
    public void run(UnitTable table) {
        Article article = text.source();
        if (article == null) {
            table.addSingleText(text.length());
        } else {
            table.addParagraphs(article);
        }
    }
}
