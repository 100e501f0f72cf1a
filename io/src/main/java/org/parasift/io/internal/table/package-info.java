/**
 * Reads CSV, TSV and other tables. Internal: may change in any release.
 *
 * <p>Start with {@code TableReader}. {@code CsvParser} and {@code TsvParser} split a table into rows, once {@code
 * TableHeader} has found its separator. {@code BinaryTableReader} reads sheets, Parquet and any other source of rows.
 * Both readers share {@code HeaderSearch} and {@code TableColumns}. {@code ColumnNumbers} decides whether a table has no
 * header.
 */
@NullMarked
package org.parasift.io.internal.table;

import org.jspecify.annotations.NullMarked;
