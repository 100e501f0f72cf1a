package org.parasift.features;

import java.util.Objects;
import org.parasift.features.internal.recipe.DocumentFrequencies;
import org.parasift.features.internal.recipe.Recipe;

/**
 * Specifies the features to extract from a text. Immutable and thread-safe.
 *
 * <pre>{@code
 * FeatureExtractor tfIdf = FeatureRecipe.texts().fit(texts);
 * FeatureExtractor counts = FeatureRecipe.parse("chars orders=3,4 tf=count").compile();
 * }</pre>
 *
 * <p>The guide to features lists the families and their parameters.
 *
 * @param text the complete recipe with one part per line, as a model stores it
 */
public record FeatureRecipe(String text) {
    /**
     * Parses a recipe like {@link #parse}, so that equal recipes have the same text.
     *
     * @param text the recipe in any form that {@link #parse} accepts
     */
    public FeatureRecipe {
        text = Recipe.parse(Objects.requireNonNull(text, "text")).toString();
    }

    /** {@return the default recipe for standalone texts, which marks the words and word pairs that occur} */
    public static FeatureRecipe texts() {
        return new FeatureRecipe(Recipe.texts().toString());
    }

    /** {@return the default recipe for paragraphs of articles: words, word pairs, shape, position and context} */
    public static FeatureRecipe articles() {
        return new FeatureRecipe(Recipe.articles().toString());
    }

    /**
     * Parses a recipe, such as {@code words orders=1,2 shape tf=sublinear norm=l2}. Spaces, semicolons or line breaks separate its
     * parts. The names of the option {@code --recipe}, such as {@code words+vectors}, are also accepted.
     *
     * @param text the recipe
     * @return the parsed recipe
     * @throws IllegalArgumentException if the text is malformed; the message names the part and what was expected
     */
    public static FeatureRecipe parse(String text) {
        return new FeatureRecipe(text);
    }

    /**
     * Learns the inverse document frequency (IDF) of each word or character n-gram, as training does. An n-gram that occurs
     * in {@code df} of {@code n} texts gets {@code ln((1 + n) / (1 + df)) + 1}, and an unseen one gets 0.
     *
     * <p>The extractor always has {@code idf=yes}. The default weighting, which {@link #texts()} has, becomes standard tf-idf:
     * {@code tf=sublinear idf=yes norm=l2}. Any other weighting keeps its {@code tf} and {@code norm}.
     *
     * @param texts the training texts, which are read once
     * @return an extractor of tf-idf vectors
     * @throws IllegalArgumentException if there are no texts, or the recipe has a family of old tree models
     */
    public FeatureExtractor fit(Iterable<String> texts) {
        Recipe recipe = Recipe.parse(text);
        Recipe weighted = recipe.with(recipe.weighting().withIdf());
        return new FeatureExtractor(weighted, DocumentFrequencies.learnIdf(weighted, texts));
    }

    /**
     * Creates an extractor that needs no training texts.
     *
     * @return the extractor
     * @throws IllegalStateException if the recipe has {@code idf=yes}, which requires {@link #fit} or {@link #compile(Idf)}
     * @throws IllegalArgumentException if the recipe has a family of old tree models
     */
    public FeatureExtractor compile() {
        Recipe recipe = Recipe.parse(text);
        if (recipe.weighting().idf()) {
            throw new IllegalStateException(
                    "the recipe has idf=yes, but no IDF: call fit(texts) to learn one, or pass one to compile(Idf)");
        }
        return new FeatureExtractor(recipe, null);
    }

    /**
     * Creates an extractor with IDF weights that were learned before.
     *
     * @param idf the weights, which are ignored if the recipe has {@code idf=no}
     * @return the extractor
     * @throws IllegalArgumentException if the recipe has a family of old tree models
     */
    public FeatureExtractor compile(Idf idf) {
        Objects.requireNonNull(idf, "idf");
        Recipe recipe = Recipe.parse(text);
        return new FeatureExtractor(recipe, recipe.weighting().idf() ? idf.table() : null);
    }

    /** {@return the {@linkplain #text() text} of the recipe} */
    @Override
    public String toString() {
        return text;
    }
}
