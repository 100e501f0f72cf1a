/**
 * Chooses the fields of a record by their names, for every format. Internal: may change in any release.
 *
 * <p>Start with {@code FieldBinding}, which takes the names once and then the values of each record. {@code Field} lists
 * the known names, {@code FieldNames} has those that the user gave, and {@code TextField} ranks the candidates for the
 * text. {@code JsonFields} applies the binding to nested objects, and {@code JsonParagraphs} joins a text that is stored
 * in parts. The package {@code columns} overrules a name by sampling the values.
 */
@NullMarked
package org.parasift.io.internal.field;

import org.jspecify.annotations.NullMarked;
