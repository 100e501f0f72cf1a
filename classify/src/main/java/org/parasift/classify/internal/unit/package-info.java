/**
 * Holds the analysis of one article. Internal: may change in any release.
 *
 * <p>Start with {@code UnitTable}, which every {@code Pass} reads and writes. A row is a {@code Unit} with its own
 * {@code UnitScores}. Its {@code UnitPrediction} combines them with the {@code ArticleTopic}.
 */
@NullMarked
package org.parasift.classify.internal.unit;

import org.jspecify.annotations.NullMarked;
