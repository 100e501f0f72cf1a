/** Options for child JVMs; see {@link GarbageCollector}. Not public API. */
@NullMarked
package org.parasift.bench.internal;

import org.jspecify.annotations.NullMarked;
