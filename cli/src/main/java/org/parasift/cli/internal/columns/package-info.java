/**
 * {@link LabelledInput} reads labelled data with the columns that {@code io} chooses, or suggests those with which it can. Not
 * public API.
 */
@NullMarked
package org.parasift.cli.internal.columns;

import org.jspecify.annotations.NullMarked;
