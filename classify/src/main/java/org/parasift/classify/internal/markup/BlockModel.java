package org.parasift.classify.internal.markup;

import java.util.Set;
import org.parasift.classify.FixedRule;
import org.parasift.classify.internal.tree.Ensemble;

/**
 * The trees and rules that score the blocks of a page.
 *
 * @param first the first stage, over the columns of {@link BlockRows#of}
 * @param second the second stage, over the columns of {@link BlockRows#secondStage}
 * @param omittedRules the hand-set rules that are switched off
 */
public record BlockModel(Ensemble first, Ensemble second, Set<FixedRule> omittedRules) {
    /** Returns whether the model has the columns and rules of format version 4. */
    public boolean hasRoles() {
        return first.columns().contains("role:note");
    }
}
