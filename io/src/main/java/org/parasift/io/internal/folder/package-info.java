/**
 * The output folder of a cleaning job. Internal: not part of the API.
 *
 * <p>Start with {@link FolderTarget}. {@link FolderNames} chooses each record's file, and {@link InPlaceCleaning} decides whether that
 * may be its input. {@code FolderSettings} says which results a resumed run keeps, and {@link EarlierResults} what a repeated run
 * leaves alone.
 */
@NullMarked
package org.parasift.io.internal.folder;

import org.jspecify.annotations.NullMarked;
