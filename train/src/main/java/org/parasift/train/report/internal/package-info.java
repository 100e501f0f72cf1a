/**
 * The page layout ({@link Html}) and charts ({@link Plot}, {@link BarChart}) that training, cleaning and benchmark reports
 * share, and the {@link CleaningSummary} that a cleaning report shares with its command. Not public API.
 */
@NullMarked
package org.parasift.train.report.internal;

import org.jspecify.annotations.NullMarked;
