/**
 * Trains the {@link org.parasift.classify.TopicModel}, which separates geopolitics from other news. Start with
 * {@link org.parasift.train.topic.TopicTraining}. {@link org.parasift.train.topic.TopicData} joins articles with their
 * labels. {@code WordTraining} fits the word model, in which the words of {@code WordGroups} share a weight, and
 * {@code SubwordTraining} fits the multilingual model over {@code Concepts}. {@code LanguageMargins} and
 * {@code LanguageTransfer} adjust it to each language.
 */
@NullMarked
package org.parasift.train.topic;

import org.jspecify.annotations.NullMarked;
