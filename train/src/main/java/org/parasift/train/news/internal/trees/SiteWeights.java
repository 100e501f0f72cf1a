package org.parasift.train.news.internal.trees;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.settings.Settings;

/** Weights rows so that large sites do not dominate: beyond a number of rows, a site counts by the square root. */
public final class SiteWeights {
    private final Map<String, Integer> rows = new HashMap<>();
    private final int fullWeightRows;

    public SiteWeights(List<Example> examples, Settings settings) {
        fullWeightRows = settings.integer("first-stage.full-weight-site-size");
        examples.stream().filter(Example::counts).forEach(row -> rows.merge(row.site(), 1, Integer::sum));
    }

    /** The weight of a row, more than 0 and at most 1. */
    public float of(Example row) {
        return (float) Math.min(1, Math.sqrt(fullWeightRows / (double) rows.getOrDefault(row.site(), 1)));
    }
}
