/**
 * Trains the {@link org.parasift.classify.TopicModel}, which separates geopolitics from other news. Start with
 * {@link org.parasift.train.topic.TopicTraining}. {@link org.parasift.train.topic.TopicData} joins articles with their
 * labels, and {@code WordGroups} lists the words that share a weight.
 */
@NullMarked
package org.parasift.train.topic;

import org.jspecify.annotations.NullMarked;
