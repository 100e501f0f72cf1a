package org.parasift.classify.internal.unit;

import java.util.List;
import org.parasift.text.Article;

/** Lists the parts of lines that can be removed on their own. Owned by one thread. */
public interface SegmentFinder {
    /** Returns the segments of an article, given its finished table. They are valid until the next call. */
    List<ScoredSegment> segments(Article article, UnitTable table);

    /** Returns an article with line breaks for its literal ones, and between the segments of its merged lines. */
    Article restoreLineBreaks(Article article);

    /** Frees whatever refers to the last article. */
    default void release() {}
}
