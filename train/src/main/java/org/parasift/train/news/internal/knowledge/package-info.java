/**
 * Learns the word vectors and recurring lines of a tree model from unlabelled articles. Not public API.
 *
 * <p>Start with {@link LexiconLearner}, which factorizes a {@link PmiMatrix} and refines the vectors with {@link
 * ContrastiveTuning}. {@link LineMemoryLearner} counts the lines.
 */
@NullMarked
package org.parasift.train.news.internal.knowledge;

import org.jspecify.annotations.NullMarked;
