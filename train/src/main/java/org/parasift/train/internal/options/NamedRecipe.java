package org.parasift.train.internal.options;

import org.parasift.features.internal.recipe.Recipe;

/** A recipe, and its name in the output. */
public record NamedRecipe(String name, Recipe recipe) {}
