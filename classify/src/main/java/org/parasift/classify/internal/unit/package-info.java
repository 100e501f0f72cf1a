/**
 * Holds the analysis of one article. Internal: may change in any release.
 *
 * <p>Start with {@code UnitTable}, which every {@code Pass} reads and writes. A row is a {@code Unit} with its own
 * {@code UnitScores}. Its {@code UnitPrediction} combines them with the {@code ArticleTopic}. A
 * {@code SegmentFinder} turns a finished table into {@code ScoredSegment}s.
 */
@NullMarked
package org.parasift.classify.internal.unit;

import org.jspecify.annotations.NullMarked;
