/**
 * Output folders and cleaning in place. Start with {@link org.parasift.cli.internal.folder.FolderTarget}. {@code FolderNames} chooses
 * each record's file, and {@code InPlaceCleaning} decides whether that may be its input. {@code clean} and {@code restore} replace
 * files through {@code StagedFiles} and its {@code ReplacementPlan}. {@code ResultMarks} says which files are results,
 * {@code FolderSettings} which of them a resumed run keeps, and {@code EarlierResults} what a repeated run leaves alone.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.internal.folder;

import org.jspecify.annotations.NullMarked;
