package org.parasift.classify.internal.pipeline;

import java.util.List;
import org.parasift.classify.internal.unit.ArticleSettings;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;

/** The operations that are needed to classify an article again after its line breaks have been restored. */
interface ArticleAnalyzer {
    /** Classifies the paragraphs of an article. */
    UnitTable analyze(Article article, ArticleSettings settings);

    /** Returns the segments of the article whose table was returned last. */
    List<ScoredSegment> segments(UnitTable table);

    /** Discards the cached result and frees its rows. */
    void release();
}
