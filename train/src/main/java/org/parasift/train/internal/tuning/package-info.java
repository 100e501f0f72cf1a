/**
 * Compares a fine-tuned model fairly with its starting model. Internal: may change in any release. {@code TopicSetting} gives
 * both the same topic filter, and {@code StoryLoss} counts the story text that each drops.
 */
@NullMarked
package org.parasift.train.internal.tuning;

import org.jspecify.annotations.NullMarked;
