package org.parasift.train.internal.topic;

/**
 * A threshold of a user's topic filter, and its errors in cross-validation.
 *
 * @param recall the fraction of on-topic articles that the threshold aims to keep
 * @param supported whether there are enough on-topic examples for that recall; otherwise the threshold is extrapolated
 * @param threshold the probability below which an article is dropped
 * @param lost the number of on-topic examples that were dropped
 * @param offTopicKept the number of off-topic examples that were kept
 */
public record OperatingPoint(double recall, boolean supported, double threshold, int lost, int offTopicKept) {}
