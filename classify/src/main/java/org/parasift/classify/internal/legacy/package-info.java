/**
 * Contains the steps that only news models of format versions 1 and 2 use. Internal: may change in any release.
 *
 * <p>{@code LegacyLayout} finds the units of an article, {@code LineFormWeights} adjusts the scores, and {@code TreeTopicPass} finds
 * the topic. Stored models depend on their exact behaviour, so do not change it.
 */
@NullMarked
package org.parasift.classify.internal.legacy;

import org.jspecify.annotations.NullMarked;
