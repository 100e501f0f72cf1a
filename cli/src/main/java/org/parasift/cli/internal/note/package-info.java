/** Stores short texts with output files and folders, with {@link FileNote}. Not public API. */
@NullMarked
package org.parasift.cli.internal.note;

import org.jspecify.annotations.NullMarked;
