/**
 * Reads the rows of binary table formats, and the paragraphs of Word and RTF files. Internal: may change in any release.
 *
 * <p>Start with {@code RowSource}. Its implementations, and their libraries, are loaded only when such a file is read.
 * {@code WordFile} shares {@code OfficePackage} and {@code OfficePart} with {@code XlsxRows}. It hands the document to
 * {@code WordBody} or {@code RtfFile}, which both collect their paragraphs in {@code WordText}.
 */
@NullMarked
package org.parasift.io.internal.binary;

import org.jspecify.annotations.NullMarked;
