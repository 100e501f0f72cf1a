/**
 * Stores, compares and renders benchmark results. Speeds are a {@link Report}: {@link JmhResults} creates one, {@link
 * SpeedPage} lays it out and {@link Comparison} compares two. Other results are a {@link ScoreReport} of {@link Table}s.
 * {@link StoredReport} reads either kind as a {@link ReportPage}, and {@link IndexPage} lists them.
 */
@NullMarked
package org.parasift.bench.report;

import org.jspecify.annotations.NullMarked;
