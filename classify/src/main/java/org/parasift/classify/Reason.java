package org.parasift.classify;

/**
 * Describes one feature's contribution to a score.
 *
 * @param feature the feature's name, such as {@code word:read more} or {@code shape:chars<40}
 * @param value the feature's value for the paragraph
 * @param contribution the amount it adds to the score
 */
public record Reason(String feature, double value, double contribution) {}
