/**
 * Evaluates boosted trees. Internal: may change in any release.
 *
 * <p>{@code TreeNodes} is the stored form. {@code CompleteTrees} and {@code BitSlicedTrees} are faster forms derived from
 * it; both test features through {@code SplitConditions}.
 */
@NullMarked
package org.parasift.classify.internal.tree;

import org.jspecify.annotations.NullMarked;
