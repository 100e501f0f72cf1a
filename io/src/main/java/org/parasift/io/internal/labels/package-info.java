/**
 * Finds the labels that a user names, with {@link LabelSpelling}, and applies the user's {@link UserThresholds} to a model.
 * Internal: not part of the API.
 */
@NullMarked
package org.parasift.io.internal.labels;

import org.jspecify.annotations.NullMarked;
