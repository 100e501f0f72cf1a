/**
 * Applies the columns that {@code io} chooses to a command, and words the advice. {@link LabelledInput} reads labelled
 * data, and otherwise works out the command that does; {@link CommandColumns} selects columns for any input. Not public API.
 */
@NullMarked
package org.parasift.cli.internal.columns;

import org.jspecify.annotations.NullMarked;
