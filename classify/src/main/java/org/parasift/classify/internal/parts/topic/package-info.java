/**
 * Estimates the topic of an article. Internal: may change in any release.
 *
 * <p>Start with {@code TopicModel}, which a news model holds in a {@code TopicFilter}.
 * {@code TopicClassifier} holds the weights and thresholds, and {@code TopicScorer} applies them. {@code SubwordModel}
 * and {@code FoldedSubwords} are the multilingual part. {@code TopicCorrection} holds what a user's labels change.
 *
 * <p>{@code TopicPass} selects the story of an article, without its spam if there is a {@code SpamFreeStory}, and records a
 * {@code ScoredTopic}.
 */
@NullMarked
package org.parasift.classify.internal.parts.topic;

import org.jspecify.annotations.NullMarked;
