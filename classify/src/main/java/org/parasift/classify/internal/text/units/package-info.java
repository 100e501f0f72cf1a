/**
 * Describes where the units of an article are in its text. Internal: may change in any release.
 *
 * <p>Start with {@code UnitLayout}. Its {@code SourceRange}s assign the lines to units, and its {@code Segment}s record the
 * {@code Gap}s at which a paragraph was divided.
 */
@NullMarked
package org.parasift.classify.internal.text.units;

import org.jspecify.annotations.NullMarked;
