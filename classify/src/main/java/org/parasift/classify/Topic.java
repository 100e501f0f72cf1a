package org.parasift.classify;

import java.util.Locale;
import java.util.OptionalDouble;

/**
 * Reports whether an article is about the model's topic, which is geopolitics for the built-in model.
 *
 * @param status the result of applying the topic model's thresholds
 * @param probability the probability that the article is on-topic; empty if the topic was not checked
 */
public record Topic(Status status, OptionalDouble probability) {
    /** The result for an article in a language that the topic model does not support. */
    public static final Topic NOT_CHECKED = new Topic(Status.NOT_CHECKED, OptionalDouble.empty());

    /** Lists the possible results. */
    public enum Status {
        /** The article is about the model's topic. */
        ON_TOPIC,
        /** The topic is uncertain. The topic filter keeps the article and marks its paragraphs for review. */
        REVIEW,
        /** The article is about another topic. The topic filter drops all its paragraphs. */
        OFF_TOPIC,
        /** The article's language is unsupported or could not be identified, so the topic filter does not apply. */
        NOT_CHECKED;

        /** {@return the name used in JSONL and Spark output, such as <code>not-checked</code>} */
        public String field() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
