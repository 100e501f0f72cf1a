/**
 * Writes the log of removed text, and rebuilds the input from it. Internal: may change in any release.
 *
 * <p>{@code RemovedRecord} defines the lines of the log, and {@code Restorer} reads them. {@code Differences} has the
 * edits of a table or JSON.
 */
@NullMarked
package org.parasift.io.internal.log;

import org.jspecify.annotations.NullMarked;
