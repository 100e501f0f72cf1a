/** Measures how well the pretrained vectors transfer between languages. Not public API. Start with {@link VectorsBenchmark}. */
@NullMarked
package org.parasift.bench.internal.vectors;

import org.jspecify.annotations.NullMarked;
