package org.parasift.classify.internal.pass;

import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.text.Article;

/** Makes each paragraph of an article a segment. A single text is one segment. */
public record LineSegmentation(PreparedText text) implements Pass {
    @Override
    public void run(SegmentTable table) {
        Article article = text.source();
        if (article == null) {
            table.addSingleText(text.length());
        } else {
            table.addParagraphs(article);
        }
    }
}
