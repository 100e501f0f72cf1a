/**
 * Finds near-duplicate texts. Internal: may change in any release.
 *
 * <p>Start with {@code DuplicateIndex}. It compares the {@code MinHash} signature of a text with the candidates from each
 * {@code BandTable}.
 */
@NullMarked
package org.parasift.classify.internal.text.duplicate;

import org.jspecify.annotations.NullMarked;
