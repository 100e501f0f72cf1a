/**
 * Measures the similarity between an article's paragraphs. Not part of the API.
 * {@link org.parasift.features.internal.cohesion.DuplicateText} finds repeated text,
 * {@link org.parasift.features.internal.cohesion.LexicalCohesion} compares words,
 * {@link org.parasift.features.internal.cohesion.SemanticCohesion} compares learned word vectors, and
 * {@link org.parasift.features.internal.cohesion.PassageCohesion} does both for runs of paragraphs.
 */
@NullMarked
package org.parasift.features.internal.cohesion;

import org.jspecify.annotations.NullMarked;
