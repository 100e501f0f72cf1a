/**
 * Measures site templates. Not public API.
 *
 * <p>Start with {@code TemplateBenchmark}. {@code SiteCorpora} reads its data, and {@code CountingRule} and
 * {@code Deduplication} are its baselines.
 */
@NullMarked
package org.parasift.bench.internal.templates;

import org.jspecify.annotations.NullMarked;
