/**
 * Supplies inputs for training tree models: {@link SiteWeights} for their rows, and {@link AuxiliaryScores} as columns of
 * the second stage. Not public API.
 */
@NullMarked
package org.parasift.train.news.internal.trees;

import org.jspecify.annotations.NullMarked;
