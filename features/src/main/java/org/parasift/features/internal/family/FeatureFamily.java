package org.parasift.features.internal.family;

/**
 * A group of related features, and one line of a recipe. Each family is a record of its parameters. It is a {@code SparseFamily}
 * of n-grams, a {@code DenseFamily} of named numbers, the user's {@code FeatureColumns}, the {@code TermColumns} of a
 * tree model, or the {@code StopWords} that the others skip.
 *
 * <p>Stored models depend on the exact features of a family, so a new feature needs a new family, or a parameter whose
 * default gives the old features.
 */
public interface FeatureFamily {
    /** {@return the line that represents this family in a recipe} */
    String line();

    /** {@return whether a prediction should see the paragraph's article, rather than the text alone} */
    default boolean usesContext() {
        return true;
    }
}
