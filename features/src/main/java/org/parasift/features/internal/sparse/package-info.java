/**
 * Counts and weighs sparse features. Start with {@code FeatureVector}. {@code NGrams} computes the keys and names, and
 * {@code Weighting} and {@code Idf} turn counts into values.
 */
@NullMarked
package org.parasift.features.internal.sparse;

import org.jspecify.annotations.NullMarked;
