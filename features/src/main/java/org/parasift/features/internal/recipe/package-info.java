/** Parses recipes and compiles them to extractors. Start with FeatureRecipe. */
@NullMarked
package org.parasift.features.internal.recipe;

import org.jspecify.annotations.NullMarked;
