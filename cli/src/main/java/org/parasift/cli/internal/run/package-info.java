/**
 * Runs a command over its input. Start with {@link org.parasift.cli.internal.run.DocumentRun}, which takes records from
 * {@code InputReadings}, processes them through {@code OrderedTasks}, and writes the results in input order. {@code LineRun} is the
 * fast path for one text per line, and {@code ColumnScan} reads ahead to find the columns of a table.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.internal.run;

import org.jspecify.annotations.NullMarked;
