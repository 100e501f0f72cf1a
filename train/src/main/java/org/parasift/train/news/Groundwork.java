package org.parasift.train.news;

import org.parasift.features.Knowledge;

/**
 * Word vectors and recurring lines, learned from unlabelled articles.
 *
 * @deprecated Use {@link UnsupervisedKnowledge}.
 */
@Deprecated(since = "0.4.0")
public record Groundwork(Knowledge growing, Knowledge serving) {
    /** Calls {@link UnsupervisedKnowledge#learn}. */
    public static Groundwork learn(NewsData data, NewsSettings settings, long seed) {
        UnsupervisedKnowledge known = UnsupervisedKnowledge.learn(data, settings, seed);
        return new Groundwork(known.growing(), known.serving());
    }

    UnsupervisedKnowledge toCurrent() {
        return new UnsupervisedKnowledge(growing, serving);
    }
}
