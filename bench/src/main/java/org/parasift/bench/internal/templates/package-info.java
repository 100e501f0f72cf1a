/**
 * Measures site templates. Not public API.
 *
 * <p>Start with {@code TemplateBenchmark}. {@code SiteCorpora} reads its data, and {@code Deduplication} is one
 * of its baselines.
 */
@NullMarked
package org.parasift.bench.internal.templates;

import org.jspecify.annotations.NullMarked;
