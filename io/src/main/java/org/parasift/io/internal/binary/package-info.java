/**
 * Reads the rows of binary table formats, and the paragraphs of Word files. Internal: may change in any release.
 *
 * <p>Start with {@code RowSource}. Its implementations, and their libraries, are loaded only when such a file is read.
 * {@code WordFile} shares {@code OfficePackage} and {@code OfficePart} with {@code XlsxRows}.
 */
@NullMarked
package org.parasift.io.internal.binary;

import org.jspecify.annotations.NullMarked;
