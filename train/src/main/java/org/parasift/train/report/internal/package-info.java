/**
 * The page layout ({@link Html}) and charts ({@link Plot}, {@link BarChart}) that training, cleaning and benchmark reports
 * share. Not public API.
 */
@NullMarked
package org.parasift.train.report.internal;

import org.jspecify.annotations.NullMarked;
