/**
 * Times whole programs. Start with {@link EndToEnd}, {@link CleanRun} or {@link SparkRun}; {@link ProcessRun} measures
 * one process and {@link Competitor} holds the commands of each system.
 */
@NullMarked
package org.parasift.bench.process;

import org.jspecify.annotations.NullMarked;
