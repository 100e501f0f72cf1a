package org.parasift.classify;

import java.util.List;
import org.parasift.classify.internal.legacy.PiecePass;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.segmenter.PieceRow;
import org.parasift.classify.internal.unit.ArticleSettings;
import org.parasift.text.Article;

/**
 * Extracts training rows for the trees of a {@link SegmentModel}. Not thread-safe.
 *
 * @deprecated The built-in network scores segments itself, so nothing trains these trees.
 */
@Deprecated(since = "0.6.0")
public final class SegmentRows {
    private final Analyzer analyzer;

    /**
     * Creates an extractor.
     *
     * @param model a news model with a segment model, whose trees for segments have no effect on the rows
     */
    public SegmentRows(Model model) {
        this.analyzer = model.pipeline().analyzer();
    }

    /**
     * Divides and scores an article as the model does.
     *
     * @param article the article
     * @return a row for each segment of a divided paragraph; the rows are internal, and may change in any release
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on methods
    public List<PieceRow> extract(Article article) {
        return PiecePass.rows(analyzer.analyze(article, ArticleSettings.DEFAULT.withAnyTopic(true)));
    }
}
