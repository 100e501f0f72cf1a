/**
 * Formats the predictions for paragraphs and segments. Internal: may change in any release.
 *
 * <p>Start with {@code TitledPredictions}, which adds the titles of press exports to {@code PredictionRecords}.
 * {@code RowFile} writes the predictions for labelled rows.
 */
@NullMarked
package org.parasift.io.internal.predictions;

import org.jspecify.annotations.NullMarked;
