/**
 * Opens a stream of records in any format. Internal: may change in any release.
 *
 * <p>Start with {@code DataReaders}. The readers here are those of formats that only labelled data has.
 */
@NullMarked
package org.parasift.io.internal.data;

import org.jspecify.annotations.NullMarked;
