/**
 * Computes the features of the second-stage trees. Internal: may change in any release.
 *
 * <p>{@code ContextColumns} describes the first-stage scores around a paragraph. {@code LayoutColumns} adds line forms
 * and tables, with {@code VoiceColumns} for comments and notices and {@code SentenceScores} for single sentences.
 */
@NullMarked
package org.parasift.classify.internal.legacy.columns;

import org.jspecify.annotations.NullMarked;
