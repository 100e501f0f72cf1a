/**
 * Hashes features and words. Not part of the API. {@link org.parasift.features.internal.hash.FeatureKeys} converts names to
 * 64-bit keys, {@link org.parasift.features.internal.hash.KeyIndex} maps a model's keys to rows, and {@link
 * org.parasift.features.internal.hash.DistinctKeys} numbers the distinct keys of an article.
 */
@NullMarked
package org.parasift.features.internal.hash;

import org.jspecify.annotations.NullMarked;
