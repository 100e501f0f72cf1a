/**
 * Turns texts into sparse feature vectors. A {@link org.parasift.features.FeatureRecipe} lists the features, and creates the
 * {@link org.parasift.features.FeatureExtractor} that returns a {@link org.parasift.features.FeatureVector} for each text.
 *
 * <pre>{@code
 * FeatureExtractor features = FeatureRecipe.texts().fit(texts);   // learns the IDF
 * FeatureVector vector = features.extract("Talks resume in Geneva");
 * vector.toMap().forEach((name, value) -> System.out.println(name + " = " + value));
 * }</pre>
 *
 * <p>Word and character n-grams, such as {@code word:talks resume}, are weighted as the recipe says. Measurements, such as a
 * paragraph's length or position, become indicators such as {@code shape:chars<40}.
 *
 * <p>{@link org.parasift.features.Idf} holds the learned weights. {@link org.parasift.features.Page} and
 * {@link org.parasift.features.FeatureNames} are reusable buffers for large corpora.
 */
@NullMarked
package org.parasift.features;

import org.jspecify.annotations.NullMarked;
