/**
 * Extracts features from tokenized paragraphs. A {@link org.parasift.features.internal.recipe.FeatureRecipe} lists the
 * {@linkplain org.parasift.features.internal.family.FeatureFamily feature families} and compiles to a
 * {@link org.parasift.features.internal.recipe.FeatureExtractor}, which reads an article from a {@link org.parasift.features.internal.page.Page} and fills a
 * {@link org.parasift.features.internal.sparse.FeatureVector} for one paragraph.
 *
 * <pre>{@code
 * FeatureExtractor extractor = FeatureRecipe.texts().compile();
 * Page page = new Page();
 * page.open("Read more", extractor.tokenizer());
 *
 * FeatureVector vector = new FeatureVector();
 * FeatureNames names = new FeatureNames();
 * extractor.extract(page, 0, vector);
 * extractor.extract(page, 0, names);
 * names.name(vector.key(0));                          // word:read
 * }</pre>
 *
 * <p>Sparse features (<em>bags</em>) are word and character n-grams, identified by 64-bit keys. Dense features
 * (<em>columns</em>), such as shape and position, are one named number per paragraph. Tree models read the numbers; linear
 * models read indicators derived from them, such as {@code shape:chars<40}.
 *
 * <p>{@link org.parasift.features.internal.learned.Knowledge} holds the data that families learn in training.
 * {@link org.parasift.features.internal.topic.ArticleWords} extracts one vector for a whole article, for the topic model. The other
 * public types, such as {@link org.parasift.features.internal.hash.KeyTable} and {@link org.parasift.features.internal.vectors.Subwords}, serve Parasift's own
 * models, and are not needed to extract features.
 */
@NullMarked
package org.parasift.features;

import org.jspecify.annotations.NullMarked;
