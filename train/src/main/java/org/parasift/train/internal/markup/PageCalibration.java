package org.parasift.train.internal.markup;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.train.internal.solver.PlattScaling;

/** Calibrates the second stage of a markup model by Platt scaling, from scores on sites that it has not seen. */
final class PageCalibration {
    /** Leaves the scores as they are. */
    static final Calibration.Platt IDENTITY = new Calibration.Platt(1, 0);

    private final Random random;
    private final List<Row> rows = new ArrayList<>();

    private record Row(double score, boolean spam) {}

    PageCalibration(long seed) {
        this.random = new Random(seed);
    }

    /** Adds a block's log-odds of spam. The block is repeated by its weight, which is rounded up or down at random. */
    void add(double score, boolean spam, double weight) {
        int copies = (int) (weight + random.nextDouble());
        for (int copy = 0; copy < copies; copy++) {
            rows.add(new Row(score, spam));
        }
    }

    /** Fits the curve, or returns {@link #IDENTITY} if higher scores do not make spam more likely. */
    Calibration.Platt fit() {
        boolean[] spam = new boolean[rows.size()];
        for (int r = 0; r < spam.length; r++) {
            spam[r] = rows.get(r).spam;
        }
        try {
            return PlattScaling.fit(rows.stream().mapToDouble(Row::score).toArray(), spam);
        } catch (IllegalArgumentException e) {
            return IDENTITY;
        }
    }

    /** Returns trees that give calibrated log-odds plus an offset, so that explanations still add up to the score. */
    static Trees apply(Calibration.Platt curve, Trees trees, double offset) {
        return Trees.builder(trees.columns(), new double[] {curve.intercept() + offset})
                .all(0, trees.times(curve.slope()))
                .build();
    }
}
