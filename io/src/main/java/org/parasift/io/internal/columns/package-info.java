/**
 * Chooses the columns of a table, or the fields of JSON records, by their names and values. Start with {@link
 * ColumnChoice}, which leaves the text to {@link TextColumn}. {@link ColumnGuess} proposes columns for labelled data that
 * lacks the requested ones. Both use a {@link ColumnSurvey} of a {@link TableSource}, whose columns {@link
 * ColumnCandidates} ranks. A {@link ColumnSelector}, such as the library's {@link ColumnsByValue}, applies a choice to
 * each input, and needs {@link StreamColumns} for a pipe. {@link TextCheck} warns about what was read without
 * one. Not public API.
 */
@NullMarked
package org.parasift.io.internal.columns;

import org.jspecify.annotations.NullMarked;
