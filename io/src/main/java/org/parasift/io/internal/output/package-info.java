/**
 * Writes files so that an interruption loses nothing, and replaces no file of the user's. Internal: not part of the API.
 *
 * <ul>
 *   <li>{@link OutputFiles} writes whole records, and notes in a {@link Checkpoint} how far it is.
 *   <li>{@link OutputFolder} writes one file per record, and {@link ResultMarks} tells those from the user's own.
 *   <li>{@link StagedFiles} collects new content for the files of a folder, and its {@link ReplacementPlan} puts that in place.
 *   <li>{@link ProtectedFiles} are those that no output may replace. {@link NestedOutputs} keeps outputs out of an input folder.
 * </ul>
 */
@NullMarked
package org.parasift.io.internal.output;

import org.jspecify.annotations.NullMarked;
