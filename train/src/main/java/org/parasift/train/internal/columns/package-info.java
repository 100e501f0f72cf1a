/**
 * Reads labelled data with the columns that fit, and records them in a model. Start with {@link LabelledFile}; it shares
 * {@link LabelledReader} with the command line. {@link TrainingColumns} has the manifest's keys. Not public API.
 */
@NullMarked
package org.parasift.train.internal.columns;

import org.jspecify.annotations.NullMarked;
