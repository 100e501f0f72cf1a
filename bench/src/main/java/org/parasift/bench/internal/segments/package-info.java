/**
 * Measures cleaning on text whose line breaks are missing or misplaced. Internal: may change in any release.
 *
 * <p>{@code SegmentBenchmark} writes the report. {@code CollectedArticles} reads its real flattened articles.
 */
@NullMarked
package org.parasift.bench.internal.segments;

import org.jspecify.annotations.NullMarked;
