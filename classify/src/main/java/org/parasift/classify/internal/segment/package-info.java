/**
 * Holds the analysis of one article. Internal: may change in any release.
 *
 * <p>Start with {@code SegmentTable}, which every {@code Pass} reads and writes. A row is a {@code Segment} with its own
 * {@code SegmentScores}. Its {@code SegmentPrediction} combines them with the {@code ArticleTopic}.
 */
@NullMarked
package org.parasift.classify.internal.segment;

import org.jspecify.annotations.NullMarked;
