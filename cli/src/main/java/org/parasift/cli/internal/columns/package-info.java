/**
 * Applies the columns that {@code io} chooses to a command, and words the advice. {@link LabelledInput} reads labelled
 * data, or suggests the columns with which it can; {@link CommandColumns} sets up the chooser for any other input. Not public API.
 */
@NullMarked
package org.parasift.cli.internal.columns;

import org.jspecify.annotations.NullMarked;
