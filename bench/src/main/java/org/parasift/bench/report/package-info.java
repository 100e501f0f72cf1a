/**
 * Stores, compares and renders benchmark results. Start with {@link Reports}, the folder that holds them. Speeds are a
 * {@link Report}, which {@link SpeedPage} lays out and {@link Comparison} compares with another. Other results are a
 * {@link ScoreReport} of {@link Table}s. {@link StoredReport} reads either kind as a {@link ReportPage}, and {@link
 * IndexPage} lists them below the results that {@link Headlines} selects.
 */
@NullMarked
package org.parasift.bench.report;

import org.jspecify.annotations.NullMarked;
