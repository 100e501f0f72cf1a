/**
 * Runs a command over its input, and resumes it after an interruption. Internal: not part of the API.
 *
 * <p>Start with {@link Job}, which opens and completes the outputs. Its {@link DocumentRun} takes the records of a {@link JobInput}
 * from {@link InputReadings}, processes them through {@code OrderedTasks}, and passes them to a {@link RecordSink} in input order.
 * {@code LineRun} is the fast path for one text per line. Both count and checkpoint through {@code RunState}. The program that
 * runs a job supplies its streams as a {@link JobContext}.
 */
@NullMarked
package org.parasift.io.internal.job;

import org.jspecify.annotations.NullMarked;
