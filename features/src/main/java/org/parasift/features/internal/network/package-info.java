/**
 * Encodes the units of a text as the inputs of a network. Training and prediction share it. Internal: may change in any
 * release, but stored models depend on its results.
 *
 * <p>Start with {@code TextEncoder}, which fills one {@code EncodedUnit} per unit. {@code Symbols} splits a unit,
 * {@code UnitWording} derives its hashed features and shape, and {@code UnitSummary} its words and pretrained vector.
 * {@code Positions}, {@code SharedWords} and {@code Similarities} compare it with the other units. {@code Input} lists
 * the numbers.
 */
@NullMarked
package org.parasift.features.internal.network;

import org.jspecify.annotations.NullMarked;
