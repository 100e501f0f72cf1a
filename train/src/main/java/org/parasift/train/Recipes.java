package org.parasift.train;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;

/** The feature recipes that have a name on the command line. */
public final class Recipes {
    /** The suffix of a recipe name that adds pretrained vectors. */
    public static final String WITH_VECTORS = "+vectors";

    /** The length of a text's vector; its word features have length 1. Accuracy is flat from 0.5 to 1 and falls beyond. */
    private static final double VECTOR_SCALE = 0.7;

    private Recipes() {}

    /** Looks up {@code articles}, {@code texts} or {@code words}, optionally followed by {@value #WITH_VECTORS}. */
    public static Optional<FeatureRecipe> named(String name) {
        if (name.endsWith(WITH_VECTORS)) {
            return named(name.substring(0, name.length() - WITH_VECTORS.length()))
                    .map(recipe -> withVectors(recipe, VectorTable.builtIn(), true));
        }
        return switch (name) {
            case "articles" -> Optional.of(TrainRun.usualRecipe(false));
            case "texts" -> Optional.of(TrainRun.usualRecipe(true));
            case "words" ->
                Optional.of(new FeatureRecipe(
                        Set.of(), List.of(new FeatureFamily.WordGrams(Orders.of(1))), Weighting.TFIDF));
            default -> Optional.empty();
        };
    }

    /**
     * Returns a recipe with pretrained vectors added, or with its vector table replaced.
     *
     * @param signed false for a trainer that requires non-negative features
     */
    public static FeatureRecipe withVectors(FeatureRecipe recipe, VectorTable table, boolean signed) {
        List<FeatureFamily> families = new ArrayList<>();
        FeatureFamily.Vectors vectors = new FeatureFamily.Vectors(table, VECTOR_SCALE, signed);
        for (FeatureFamily family : recipe.families()) {
            if (family instanceof FeatureFamily.Vectors own) {
                vectors = new FeatureFamily.Vectors(table, own.scale(), own.signed() && signed);
            } else {
                families.add(family);
            }
        }
        families.add(vectors);
        return new FeatureRecipe(recipe.tailorings(), families, recipe.weighting());
    }
}
