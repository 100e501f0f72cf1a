/** Shares reusable buffers among threads, in {@code ScratchPool}. Internal: may change in any release. */
@NullMarked
package org.parasift.features.internal.pool;

import org.jspecify.annotations.NullMarked;
