/**
 * Compares multi-label classifiers. Not public API. Start with {@link MultiLabelBenchmark}, then read {@code Baseline},
 * {@code BaselineRun} and {@code Thresholds}.
 */
@NullMarked
package org.parasift.bench.internal.multilabel;

import org.jspecify.annotations.NullMarked;
