/**
 * Selects the unlabelled rows that are most worth labelling, by margin sampling. Internal: may change in any release.
 *
 * <p>Start with {@code DoubtfulRows}, which keeps the rows with the smallest {@code Margin}.
 */
@NullMarked
package org.parasift.train.internal.doubt;

import org.jspecify.annotations.NullMarked;
