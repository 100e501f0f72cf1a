package org.parasift.classify.internal.unit;

import java.util.List;
import org.parasift.text.Article;

/** The operations that are needed to classify an article again after its line breaks have been restored. */
public interface ArticleAnalyzer {
    /** Classifies the paragraphs of an article. */
    UnitTable analyze(Article article, ArticleSettings settings);

    /** Returns the segments of the article whose table was returned last. */
    List<ScoredSegment> segments(UnitTable table);

    /** Discards the cached result and frees its rows. */
    void release();
}
