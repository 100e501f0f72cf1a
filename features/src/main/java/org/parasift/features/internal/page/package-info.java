/**
 * Holds an open article and caches its analyses. Start with {@code Page}.
 */
@NullMarked
package org.parasift.features.internal.page;

import org.jspecify.annotations.NullMarked;
