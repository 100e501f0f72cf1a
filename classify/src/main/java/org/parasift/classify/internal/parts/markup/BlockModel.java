package org.parasift.classify.internal.parts.markup;

import java.util.Optional;
import java.util.Set;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.parts.settings.FixedRule;

/**
 * The trees and rules that score the blocks of a page.
 *
 * @param first the first stage, over the columns of {@link BlockRows#of}
 * @param second the second stage, over the columns of {@link BlockRows#secondStage}
 * @param omittedRules the hand-set rules that are switched off
 * @param wording the score behind {@link LineColumns} or {@link PooledColumns}, if the trees have them
 */
public record BlockModel(Ensemble first, Ensemble second, Set<FixedRule> omittedRules, Optional<WordingScore> wording) {
    /** Extracts the first-stage rows of a page. */
    public BlockRows rows(PageTree page) {
        return wording.isPresent() && !isPooled() ? BlockRows.of(page, wording.get()) : BlockRows.of(page, hasRoles());
    }

    /** Adds the second-stage columns to the result of {@link #rows}. */
    public BlockRows secondStage(BlockRows rows, double[] firstScores) {
        return wording.isPresent() && isPooled()
                ? rows.secondStage(firstScores, wording.get())
                : rows.secondStage(firstScores);
    }

    /** Returns whether the second stage has {@link PooledColumns}. */
    boolean isPooled() {
        return second.columns().contains("branch:size");
    }

    /** Returns whether the model has the columns and rules of format version 4. */
    public boolean hasRoles() {
        return first.columns().contains("role:note");
    }
}
