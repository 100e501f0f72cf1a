/** Compares two multi-label models; see {@code MultiLabelComparison}. Internal: may change in any release. */
@NullMarked
package org.parasift.train.internal.comparison;

import org.jspecify.annotations.NullMarked;
