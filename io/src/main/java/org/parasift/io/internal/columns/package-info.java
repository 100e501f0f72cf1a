/**
 * Lets the values of a table, or of JSON records, outrank the names of their fields. Start with {@link ColumnChooser}, which
 * every command, the library and Spark use. It makes a {@link ColumnChoice} for each {@link TableSource}, and needs {@link
 * StreamColumns} for a pipe. A choice rests on a {@link ColumnSurvey}, which samples any format as values by path, and on the
 * rules of {@link TextColumn}. {@link ColumnGuess} proposes {@link ColumnCandidates} for labelled data that lacks the requested
 * columns. {@link TextCheck} warns about what was read without a choice. Not public API.
 */
@NullMarked
package org.parasift.io.internal.columns;

import org.jspecify.annotations.NullMarked;
