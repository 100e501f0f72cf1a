/**
 * CSV and JSON readers with decompression and text decoding. Start with {@link org.parasift.io.internal.data.DataReader} and its
 * subclasses {@link org.parasift.io.internal.data.TableReader} and {@link org.parasift.io.internal.data.JsonReader}.
 *
 * <p>{@code CsvParser} and {@code TsvParser} split a table into rows, once {@code TableHeader} has found its separator in a
 * {@code RowSample}.
 *
 * <p>Delimited text, sheets and Parquet share {@code HeaderSearch} and {@code TableColumns}. Parquet rows with a nested
 * text go through the JSON reader. {@code TextField} ranks the fields by name, and a {@code FieldBinding} finds the text of
 * each record in all formats. {@code ColumnNumbers} decides whether a
 * table has no header, and {@code FirstRows} then finds its separator. A JSON record becomes a {@code ParsedJson}, in which
 * {@code JsonFields} looks up the fields.
 *
 * <p>{@link org.parasift.io.internal.data.Field} lists the recognized column names. {@link org.parasift.io.internal.data.Decompression},
 * {@link org.parasift.io.internal.data.EncodedInput} and {@link org.parasift.io.internal.data.TextDecoder} turn bytes into text. Output goes
 * through {@link org.parasift.io.internal.data.AtomicFile} and {@link org.parasift.io.internal.data.JsonWriter}.
 */
@NullMarked
package org.parasift.io.internal.data;

import org.jspecify.annotations.NullMarked;
