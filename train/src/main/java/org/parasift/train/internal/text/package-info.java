/** Hashes and compares texts and labels. Start with {@code Clusters}. */
@NullMarked
package org.parasift.train.internal.text;

import org.jspecify.annotations.NullMarked;
