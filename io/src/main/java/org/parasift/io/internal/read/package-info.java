/**
 * Implements one {@code DocumentReader} per input format. Internal: may change in any release.
 *
 * <p>Start with {@code DocumentReaders}, which selects a reader with the help of {@code FormatDetector}.
 */
@NullMarked
package org.parasift.io.internal.read;

import org.jspecify.annotations.NullMarked;
