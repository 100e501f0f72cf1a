/**
 * Removes text and leaves the rest unchanged. Internal: may change in any release.
 *
 * <p>Start with {@code ParagraphCuts}, which removes lines. {@code SegmentCuts} removes parts of a line.
 */
@NullMarked
package org.parasift.classify.internal.text.cut;

import org.jspecify.annotations.NullMarked;
