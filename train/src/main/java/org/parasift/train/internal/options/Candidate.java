package org.parasift.train.internal.options;

import java.util.List;
import java.util.function.Function;
import org.parasift.classify.Model;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.Fitter;

/**
 * The settings of a model from scratch, which a run may compare with others.
 *
 * @param name the recipe's name in the output
 */
public record Candidate(TrainerSpec trainer, Recipe recipe, String name) {
    /** Combines a trainer with one of the {@linkplain Recipes#named named recipes}. */
    public static Candidate of(TrainerSpec trainer, String recipeName) {
        return new Candidate(trainer, Recipe.named(recipeName).orElseThrow(), recipeName);
    }

    public String description() {
        return trainer + ", recipe " + name;
    }

    /** Returns a function that fits an uncalibrated model to rows. */
    public Function<List<Example>, Model> learner(long seed) {
        return rows -> Fitter.fit(rows, recipe, trainer, seed);
    }
}
