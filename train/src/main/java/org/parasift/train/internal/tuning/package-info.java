/**
 * Checks a trained model. Internal: may change in any release. {@code TopicSetting} gives it and its starting model the same
 * topic filter, and {@code StoryLoss} counts the story text that each drops. {@code LabelAgreement} finds the labels that it
 * does not follow, and {@code GuessingCheck} whether it has learned anything. {@code TopicCounts} has the errors of a
 * corrected topic filter.
 */
@NullMarked
package org.parasift.train.internal.tuning;

import org.jspecify.annotations.NullMarked;
