/**
 * Trains the segmenter of the built-in model. Internal: may change in any release.
 *
 * <p>Start with {@code SegmenterTraining}. A {@code Scraper} turns {@code LabelledLines} into a {@code Scrape}, whose line
 * breaks are missing or misplaced. {@code GapTraining}, {@code JoinTraining} and {@code PieceTraining} learn from these,
 * in that order.
 */
@NullMarked
package org.parasift.train.news.internal.segments;

import org.jspecify.annotations.NullMarked;
