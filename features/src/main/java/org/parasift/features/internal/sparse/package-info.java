/** Counts and weighs sparse features. Start with FeatureVector. */
@NullMarked
package org.parasift.features.internal.sparse;

import org.jspecify.annotations.NullMarked;
