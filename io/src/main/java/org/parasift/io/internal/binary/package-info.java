/**
 * Reads the rows of binary table formats. Internal: may change in any release.
 *
 * <p>Start with {@code RowSource}. Its implementations, and their libraries, are loaded only when such a file is read.
 */
@NullMarked
package org.parasift.io.internal.binary;

import org.jspecify.annotations.NullMarked;
