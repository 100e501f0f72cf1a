/**
 * Fits the parts of a {@link org.parasift.classify.internal.parts.topic.TopicModel}. Not public API.
 *
 * <p>Start with {@link OwnTopicTraining}, which cross-validates a {@link TopicTraining}. {@code HeldOutTopics}
 * counts the errors at each threshold that {@code RecallThreshold} estimates.
 * {@link WordTraining} fits the word model, in which the words of {@link WordGroups}
 * share a weight, and {@link SubwordTraining} fits the multilingual model over {@code Concepts}. {@link LanguageTransfer}
 * adjusts it to each language.
 */
@NullMarked
package org.parasift.train.internal.topic;

import org.jspecify.annotations.NullMarked;
