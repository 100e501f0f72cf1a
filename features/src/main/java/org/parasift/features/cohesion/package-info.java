/**
 * Measures the similarity between an article's paragraphs. Not part of the API.
 * {@link org.parasift.features.cohesion.DuplicateText} finds repeated text,
 * {@link org.parasift.features.cohesion.LexicalCohesion} compares words,
 * {@link org.parasift.features.cohesion.SemanticCohesion} compares learned word vectors, and
 * {@link org.parasift.features.cohesion.PassageCohesion} does both for runs of paragraphs.
 */
@NullMarked
package org.parasift.features.cohesion;

import org.jspecify.annotations.NullMarked;
