/**
 * Tokenizer benchmarks. Start with {@link TokenizersBench}; each {@code TokenizerAdapter} documents exactly what is
 * measured, and {@link LimitsBench} gives an upper bound.
 */
@NullMarked
package org.parasift.bench.token;

import org.jspecify.annotations.NullMarked;
