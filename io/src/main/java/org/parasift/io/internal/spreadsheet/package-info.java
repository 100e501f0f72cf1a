/** Keeps the cells of CSV and TSV files from being evaluated by a spreadsheet. Internal: may change in any release. */
@NullMarked
package org.parasift.io.internal.spreadsheet;

import org.jspecify.annotations.NullMarked;
