/**
 * Reads the rows of Parquet and Excel files. Internal: may change in any release.
 *
 * <p>Start with {@code RowSource}. Its implementations, {@code ParquetRows} and {@code XlsxRows}, and their libraries are
 * loaded only when such a file is read. {@code OfficePackage} and {@code OfficePart} also serve the package {@code word}.
 */
@NullMarked
package org.parasift.io.internal.binary;

import org.jspecify.annotations.NullMarked;
