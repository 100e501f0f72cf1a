/**
 * Times whole programs. Start with {@link EndToEnd}, {@link VersionComparison}, {@link InterfaceRun} or {@link
 * SparkRun}; {@link ProcessRun} measures one process and {@link Competitor} holds the commands of each system. {@link
 * VersionComparison} repeats each {@link PairedJob} until its {@link StoppingRule} is met.
 */
@NullMarked
package org.parasift.bench.process;

import org.jspecify.annotations.NullMarked;
