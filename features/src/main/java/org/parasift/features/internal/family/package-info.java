/** Defines the feature families. Start with FeatureFamily. */
@NullMarked
package org.parasift.features.internal.family;

import org.jspecify.annotations.NullMarked;
