package org.parasift.classify.internal.parts.network;

import org.parasift.features.internal.network.EncodedUnit;

/**
 * A unit of a training text.
 *
 * @param start the offset in the text as it was given
 * @param end the end offset, exclusive
 * @param isScored false if the unit is only context in its window
 */
public record UnitRow(EncodedUnit inputs, int start, int end, boolean isScored) {}
