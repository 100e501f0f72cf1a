package org.parasift.bench.internal.scrapers;

import java.util.OptionalDouble;
import org.parasift.bench.internal.scrapers.ScraperCorpus.Page;
import org.parasift.bench.internal.scrapers.StoryCounter.Counts;

/**
 * What one method did to one scraper's text of a page.
 *
 * @param before the counts of the scraper's text
 * @param after the counts of the cleaned text, without the topic filter
 */
record TextScore(Page page, String scraper, String method, Counts before, Counts after, Relevance relevance) {
    /** A text with fewer 4-grams of the story is the scraper's failure, and is not scored. */
    static final int LEAST_STORY = 50;

    /** A text with fewer words of boilerplate does not count towards the boilerplate removed. */
    static final int LEAST_BOILERPLATE = 20;

    /** What the topic filter did to a text whose ground truth it calls on-topic. */
    enum Relevance {
        /** The ground truth is not on-topic, or the method has no topic filter. */
        NONE,
        KEPT,
        DROPPED
    }

    double storyKept() {
        return Math.min(1, (double) after.story() / before.story());
    }

    OptionalDouble boilerplateRemoved() {
        return before.boilerplate() < LEAST_BOILERPLATE
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(0, 1 - (double) after.boilerplate() / before.boilerplate()));
    }

    boolean isDamaged() {
        return storyKept() < 0.9;
    }

    boolean isRuined() {
        return storyKept() < 0.5;
    }

    boolean isRelevant() {
        return relevance != Relevance.NONE;
    }

    boolean isDropped() {
        return relevance == Relevance.DROPPED;
    }
}
