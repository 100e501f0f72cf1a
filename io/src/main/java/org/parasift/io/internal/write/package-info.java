/**
 * Implements the output formats. Internal: may change in any release.
 *
 * <p>Start with {@code CleanedRecords} and {@code TitledPredictions}. {@code RemovedRecord} defines the log of removed
 * text, from which {@code Restorer} rebuilds the input.
 */
@NullMarked
package org.parasift.io.internal.write;

import org.jspecify.annotations.NullMarked;
