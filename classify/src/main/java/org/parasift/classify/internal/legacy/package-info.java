/**
 * Contains the behaviour that only the models of earlier releases have. Internal: may change in any release.
 *
 * <p>For format versions 1 and 2, {@code LegacyLayout} finds the units of an article, {@code LineFormWeights} adjusts
 * the scores, and {@code TreeTopicPass} finds the topic. {@code StrictStorySentences}, {@code RecurringLines} and
 * {@code LegacyMarkup} serve models of releases up to 0.3.0. {@code SegmentAnalyzer} divides the lines that a model of
 * format version 5 has kept, with {@code LineDivider} and {@code PieceDecisions}. Stored models depend on their exact behaviour, so do not
 * change it. Only the classes that assemble a model use this package.
 */
@NullMarked
package org.parasift.classify.internal.legacy;

import org.jspecify.annotations.NullMarked;
