package org.parasift.train.internal.report;

import org.parasift.classify.CleanedArticle;
import org.parasift.classify.internal.cleaning.CleaningResult;

/** What a cleaning run did with an article. Each article has exactly one fate. */
enum Fate {
    /** Some of its text was written. */
    KEPT,
    /** The topic filter removed all of it. */
    OFF_TOPIC,
    /** It was removed whole because its id is listed. */
    DROPPED_BY_ID,
    /** Each of its paragraphs was removed on its own. */
    EMPTIED,
    /** It had no text before cleaning, like an empty row of a table. */
    BLANK,
    /** Its result could not be written. */
    UNWRITTEN;

    /** Returns the fate of an article whose result was written. */
    static Fate of(CleanedArticle article) {
        CleaningResult result = CleaningResult.of(article);
        boolean isBlank = article.original().text().isBlank();
        boolean hasParagraph = article.removedCount() < article.verdicts().size() && !isBlank;
        if (hasParagraph || !result.textWithKeptFields().isBlank()) {
            return KEPT;
        }
        if (isBlank) {
            return BLANK;
        }
        if (result.isExcluded()) {
            return DROPPED_BY_ID;
        }
        return result.isDroppedByTopicFilter() ? OFF_TOPIC : EMPTIED;
    }
}
