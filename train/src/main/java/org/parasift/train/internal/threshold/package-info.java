/**
 * Measures and selects the threshold of one label, or of the topic filter. Start with {@link ThresholdTrial}, which {@link
 * LabelTrials} and {@link TopicTrial} create. {@link LabelTuner} searches it for a {@link LabelTarget}.
 */
@NullMarked
package org.parasift.train.internal.threshold;

import org.jspecify.annotations.NullMarked;
