package org.parasift.classify.internal.pipeline;

import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.unit.Pass;

/**
 * How a text model takes part in the analysis of a web page. Owned by one thread.
 *
 * @param markupPolicy the thresholds for the markup model's scores
 * @param isEnglish tests whether the text model can classify a story
 * @param readable returns a text with the letters that the model reads
 * @param topicNeedsScores whether the topic is one of the text model's scores
 * @param taughtBlocks lets fine-tuning overrule the markup model
 */
public record PageReading(
        DecisionPolicy markupPolicy,
        Predicate<String> isEnglish,
        UnaryOperator<String> readable,
        boolean topicNeedsScores,
        Pass taughtBlocks) {}
