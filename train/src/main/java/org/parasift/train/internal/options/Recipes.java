package org.parasift.train.internal.options;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.corpus.Corpus;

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
            case "articles" -> Optional.of(FeatureRecipe.articles());
            // Tf-idf raises the held-out accuracy on AG News from 0.88 to 0.91.
            case "texts" -> Optional.of(FeatureRecipe.texts().with(Weighting.TFIDF));
            case "words" ->
                Optional.of(new FeatureRecipe(
                        Set.of(), List.of(new FeatureFamily.WordGrams(Orders.of(1))), Weighting.TFIDF));
            default -> Optional.empty();
        };
    }

    /** Returns the name of the default recipe for single texts, or for paragraphs of articles. */
    public static String defaultName(Corpus corpus) {
        return corpus.plain() ? "texts" : "articles";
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
