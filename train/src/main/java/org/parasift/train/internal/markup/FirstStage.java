package org.parasift.train.internal.markup;

import java.util.List;
import java.util.Map;
import org.parasift.classify.internal.math.tree.Trees;

/**
 * The trained first stage of a markup model: one ensemble for each half of the sites.
 *
 * @param halves the half of each site, 0 or 1
 * @param ensembles the trees that were fitted to each half
 */
record FirstStage(Map<String, Integer> halves, List<Trees> ensembles) {
    int half(TrainingPage<?> page) {
        return halves.getOrDefault(page.site(), 0);
    }

    /** Returns the ensemble that was trained without a page's site. */
    Trees without(TrainingPage<?> page) {
        return ensembles.get(1 - half(page));
    }

    /** Returns the mean of both ensembles, which is the first stage of the finished model. */
    Trees mean() {
        return Trees.builder(ensembles.get(0).columns(), new double[1])
                .all(0, ensembles.get(0).times(0.5))
                .all(0, ensembles.get(1).times(0.5))
                .build();
    }
}
