package org.parasift.classify.internal.model;

import java.util.Map;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.parts.segmenter.GapModel;
import org.parasift.classify.internal.parts.segmenter.SegmentTreeColumns;
import org.parasift.classify.internal.parts.segmenter.Segmenter;

/**
 * The part of the built-in model that finds missing and misplaced line breaks, and boilerplate inside a line. Immutable
 * and thread-safe. See {@code CleanedArticle.segments} for its results.
 */
public final class SegmentModel {
    private final Segmenter segmenter;

    public SegmentModel(Segmenter segmenter) {
        this.segmenter = segmenter;
    }

    /**
     * Assembles the trained parts. {@code parasift train --shipped} calls this; their features are internal.
     *
     * @param gaps three scores for the gap between two words
     * @param joins decides whether a line continues on the next
     * @param segments decides whether a part of a line is boilerplate
     * @param limits the margins {@code sentence}, {@code unpunctuated}, {@code removal} and {@code divide}, and the thresholds {@code flattened}, {@code attached},
     *     {@code other-language} and {@code line}
     * @return the model
     * @throws IllegalArgumentException if a part does not have the expected features, or a limit is missing
     */
    public static SegmentModel of(TextScores gaps, Trees joins, Trees segments, Map<String, Double> limits) {
        Segmenter segmenter = new Segmenter(
                new GapModel(gaps.weights()),
                new Segmenter.Margins(
                        limit(limits, "sentence"),
                        limit(limits, "unpunctuated"),
                        limit(limits, "removal"),
                        limit(limits, "divide")),
                joins.ensemble(),
                segments.ensemble(),
                new Segmenter.Thresholds(
                        limit(limits, "flattened"),
                        limit(limits, "attached"),
                        limit(limits, "other-language"),
                        limit(limits, "line")));
        Segmenter.requireColumns(segmenter.segmentTrees(), SegmentTreeColumns.NAMES);
        return new SegmentModel(segmenter);
    }

    private static double limit(Map<String, Double> limits, String name) {
        Double value = limits.get(name);
        if (value == null) {
            throw new IllegalArgumentException("no limit '" + name + "' among " + limits.keySet());
        }
        return value;
    }

    public Segmenter segmenter() {
        return segmenter;
    }
}
