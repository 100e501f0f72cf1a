package org.parasift.classify;

import java.util.Locale;

/**
 * One addend of a score.
 *
 * @param feature its readable name, such as {@code word:read more} or {@code shape:chars<40}
 * @param value of the feature in this paragraph
 * @param contribution what it adds to the score
 */
public record Reason(String feature, double value, double contribution) {
    /** Returns the feature and its signed contribution, such as {@code repetition:equal (+1.92)}. */
    public String summary() {
        return feature + String.format(Locale.ROOT, " (%+.2f)", contribution);
    }
}
