/** Options for child JVMs and preprocessing for baselines. Not public API. */
@NullMarked
package org.parasift.bench.internal;

import org.jspecify.annotations.NullMarked;
