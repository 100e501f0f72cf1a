/**
 * Evaluates boosted trees. Internal: may change in any release.
 *
 * <p>Start with {@code Ensemble}. {@code TreeNodes} is the stored form. {@code CompleteTrees} and {@code BitSlicedTrees}
 * are faster forms derived from it; both test features through {@code SplitConditions}. {@code Contributions} explains a
 * score.
 */
@NullMarked
package org.parasift.classify.internal.math.tree;

import org.jspecify.annotations.NullMarked;
