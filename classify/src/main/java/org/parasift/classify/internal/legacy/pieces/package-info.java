/**
 * Describes the segments of a divided line, here called pieces, to the trees that score them. Internal: may change in any
 * release.
 *
 * <p>Start with {@code PieceColumns}.
 */
@NullMarked
package org.parasift.classify.internal.legacy.pieces;

import org.jspecify.annotations.NullMarked;
