package org.parasift.classify.internal.parts.template;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * The spam probabilities from which a recurring line is dropped. They suit one model's scores, so its manifest stores them.
 *
 * @param footer for a line that ends most stories of its site
 * @param outside for a line that is apart from the story, or is frequent, long and about something else
 * @param inside for any other line and for a pattern, which also matches lines that were not observed, unless it has the
 *     {@link #edge} threshold
 */
public record TemplateThresholds(double footer, double outside, double inside) {
    /** The key in a model's manifest. */
    public static final String KEY = "templates.thresholds";

    private static final int COUNT = 3;

    /**
     * Reads the thresholds of a model. Those of releases up to 0.5.0 have none.
     *
     * @throws IllegalArgumentException if the entry is malformed
     */
    public static Optional<TemplateThresholds> of(Map<String, String> manifest) {
        return Optional.ofNullable(manifest.get(KEY)).map(TemplateThresholds::parse);
    }

    private static TemplateThresholds parse(String entry) {
        double[] values = Arrays.stream(entry.split(" ", -1))
                .mapToDouble(Double::parseDouble)
                .toArray();
        if (values.length != COUNT || !Arrays.stream(values).allMatch(value -> value >= 0 && value <= 1)) {
            throw new IllegalArgumentException(KEY + " '" + entry + "' (expected three numbers from 0 to 1)");
        }
        return new TemplateThresholds(values[0], values[1], values[2]);
    }

    /** Returns the threshold for a line that follows the story and is about something else, which lies between two others. */
    double edge() {
        return (outside + inside) / 2;
    }

    /** Returns the manifest entry's value. */
    @Override
    public String toString() {
        return footer + " " + outside + " " + inside;
    }
}
