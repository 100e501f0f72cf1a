package org.parasift.features.internal.family;

import java.util.List;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.page.AnalyzedPage;

/** A family of dense features: named numbers that every paragraph has. */
public interface DenseFamily extends FeatureFamily {
    /** {@return the columns, always in the same order} */
    List<Column> columns();

    /**
     * Checks that the learned data which this family needs is available.
     *
     * @param knowledge the learned data
     * @throws IllegalArgumentException if something is missing
     */
    default void requireKnowledge(Knowledge knowledge) {}

    /**
     * Writes the values of this family's columns.
     *
     * @param page the open article
     * @param paragraph the index of the paragraph
     * @param into the destination
     * @param at the index of the first value in {@code into}
     */
    void fill(AnalyzedPage page, int paragraph, float[] into, int at);
}
