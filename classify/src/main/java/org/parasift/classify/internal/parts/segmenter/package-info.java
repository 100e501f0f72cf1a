/**
 * Finds where paragraphs begin and end in text whose line breaks are missing or misplaced. Internal: may change in any
 * release.
 *
 * <p>Start with {@code Segmenter}, which holds the trained parts. {@code Words} and {@code GapFeatures} describe the gap
 * between two words, and {@code GapModel} scores it. {@code LearnedJoiner} uses these scores to join broken lines, and
 * {@code ParagraphDivider} to cut merged paragraphs into {@code Segment}s, unless {@code GapScreen} rules that out. {@code
 * CapitalRuns} adds the cuts around headlines in capitals.
 */
@NullMarked
package org.parasift.classify.internal.parts.segmenter;

import org.jspecify.annotations.NullMarked;
