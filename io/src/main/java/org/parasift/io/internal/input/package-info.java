/** Reads the records of several files in order. Start with {@code InputDocuments}. */
@NullMarked
package org.parasift.io.internal.input;

import org.jspecify.annotations.NullMarked;
