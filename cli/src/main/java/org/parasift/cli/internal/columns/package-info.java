/**
 * Chooses the columns that a command reads. {@link LabelledInput} reads labelled data, and otherwise works out the
 * command that does; {@link ModelColumns} finds the columns of a model's training run in another file. Not public API.
 */
@NullMarked
package org.parasift.cli.internal.columns;

import org.jspecify.annotations.NullMarked;
