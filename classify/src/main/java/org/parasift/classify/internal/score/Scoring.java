package org.parasift.classify.internal.score;

import java.util.List;
import org.parasift.classify.Calibration;
import org.parasift.classify.Link;
import org.parasift.features.FeatureExtractor;

/**
 * Lists the stages from a paragraph to its probabilities, which {@code ParagraphPredictor} runs. Immutable and thread-safe.
 *
 * @param outputs the number of scores: those of the scorer, then the topic model's if its filter is enabled
 */
public record Scoring(
        FeatureExtractor extractor,
        Scorer scorer,
        List<ScoreAdjustment> adjustments,
        int outputs,
        Link link,
        Calibration calibration,
        List<String> labels) {}
