/**
 * Stores and applies multi-label models. Internal: may change in any release.
 *
 * <p>Start with {@code MultiLabelModelImpl}. {@code SparseWeights} holds one {@code LabelWeights} per label, ordered by feature.
 */
@NullMarked
package org.parasift.classify.internal.parts.multilabel;

import org.jspecify.annotations.NullMarked;
