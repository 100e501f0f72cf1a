/**
 * Counts and weighs sparse features. Start with {@code FeatureBuffer}. {@code NGrams} computes the keys and names, and
 * {@code Weighting} and {@code IdfTable} turn counts into values.
 */
@NullMarked
package org.parasift.features.internal.sparse;

import org.jspecify.annotations.NullMarked;
