package org.parasift.train.internal.options;

import org.parasift.features.internal.recipe.FeatureRecipe;

/** A recipe, and its name in the output. */
public record NamedRecipe(String name, FeatureRecipe recipe) {}
