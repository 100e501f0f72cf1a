/**
 * The page layout ({@link Html}), charts ({@link Plot}, {@link BarChart}) and {@link NumberFormats} that training,
 * cleaning and benchmark reports share, and the {@link CleaningSummary} that a cleaning report shares with its command.
 * Not public API.
 */
@NullMarked
package org.parasift.train.report.internal;

import org.jspecify.annotations.NullMarked;
