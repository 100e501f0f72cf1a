/**
 * Holds an open article and caches its analyses. Start with {@code AnalyzedPage}.
 */
@NullMarked
package org.parasift.features.internal.page;

import org.jspecify.annotations.NullMarked;
