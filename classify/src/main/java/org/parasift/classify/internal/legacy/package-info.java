/**
 * Contains the behaviour that only the models of earlier releases have. Internal: may change in any release.
 *
 * <ul>
 *   <li>Format versions 1 and 2: {@code LegacyLayout} finds the units of an article, and {@code TreeTopicPass} takes the
 *       topic from an output of the paragraph trees. In version 2, {@code LineFormWeights} adjusts the scores.
 *   <li>Format version 5: whole lines are classified first. {@code SegmentAnalyzer} then divides those that are kept,
 *       with {@code LineDivider} and {@code PieceDecisions}, and classifies their pieces as a second article.
 *   <li>Releases up to 0.3.0: {@code StrictStorySentences} serves a second stage without {@code VoiceColumns},
 *       {@code RecurringLines} an adapted model, and {@code LegacyMarkup} a topic model.
 * </ul>
 *
 * <p>Stored models depend on their exact behaviour, so do not change it. Only the classes that assemble a model use this
 * package.
 */
@NullMarked
package org.parasift.classify.internal.legacy;

import org.jspecify.annotations.NullMarked;
