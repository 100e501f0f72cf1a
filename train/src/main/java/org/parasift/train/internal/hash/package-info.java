/** Hashes texts and finds near-duplicates. Start with {@code Clusters}. */
@NullMarked
package org.parasift.train.internal.hash;

import org.jspecify.annotations.NullMarked;
