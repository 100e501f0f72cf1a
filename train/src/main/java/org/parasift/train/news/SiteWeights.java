package org.parasift.train.news;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.parasift.train.corpus.Example;

/** Weights rows so that large sites do not dominate: beyond {@value #FULL} rows, a site counts by the square root. */
final class SiteWeights {
    private static final int FULL = 300;

    private final Map<String, Integer> rows = new HashMap<>();

    SiteWeights(List<Example> examples) {
        examples.stream().filter(Example::counts).forEach(row -> rows.merge(row.site(), 1, Integer::sum));
    }

    /** The weight of a row, more than 0 and at most 1. */
    float of(Example row) {
        return (float) Math.min(1, Math.sqrt(FULL / (double) rows.getOrDefault(row.site(), 1)));
    }
}
