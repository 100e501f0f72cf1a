/**
 * Defines the feature families, one record each. Start with {@code FeatureFamily}. {@code WordGrams} is a typical
 * {@code SparseFamily}, and {@code NeighbourColumns} a typical {@code DenseFamily}, whose numbers are {@code Column}s.
 */
@NullMarked
package org.parasift.features.internal.family;

import org.jspecify.annotations.NullMarked;
