/**
 * Opens and names the input files, and follows the progress through them. Internal: may change in any release.
 *
 * <p>Start with {@code InputFiles}. {@code FileId} gives the records of a file their ids.
 */
@NullMarked
package org.parasift.io.internal.files;

import org.jspecify.annotations.NullMarked;
