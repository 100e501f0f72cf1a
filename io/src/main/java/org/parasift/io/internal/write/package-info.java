/**
 * Writes cleaned and predicted records. Internal: may change in any release.
 *
 * <p>Start with {@code CleanedRecords} or {@code PredictedRows}. Each turns a result into an {@code Edit}, which {@code
 * TableOutput} or {@code JsonOutput} applies to the record's source. {@code OutputTarget} decides whether the output is a
 * copy of the input or a conversion.
 */
@NullMarked
package org.parasift.io.internal.write;

import org.jspecify.annotations.NullMarked;
