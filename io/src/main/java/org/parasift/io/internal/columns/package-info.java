/**
 * Finds out what the columns of a table or the fields of JSON records hold. Start with {@link ColumnSurvey}, which
 * reads a {@link TableSource}; {@link ColumnCandidates} ranks its columns as texts and labels. Not public API.
 */
@NullMarked
package org.parasift.io.internal.columns;

import org.jspecify.annotations.NullMarked;
