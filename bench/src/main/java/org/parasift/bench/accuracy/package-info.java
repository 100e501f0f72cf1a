/**
 * Compares linear text classifiers on public datasets. Start with {@link AccuracyRun}; {@code TunedCompetitor}
 * defines how each system selects its settings.
 */
@NullMarked
package org.parasift.bench.accuracy;

import org.jspecify.annotations.NullMarked;
