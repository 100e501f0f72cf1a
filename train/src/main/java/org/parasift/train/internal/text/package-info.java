/**
 * Compares texts and formats tables. Start with {@link ArticleGroups}, which keeps near-duplicates in one fold by means of
 * {@link Clusters}. {@link Sketches} and {@link Hashes} identify training data, and {@link LabelTable} prints scores.
 */
@NullMarked
package org.parasift.train.internal.text;

import org.jspecify.annotations.NullMarked;
