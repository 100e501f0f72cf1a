/** The results of comparing two programs in alternating runs. Internal: may change in any release. */
@NullMarked
package org.parasift.bench.internal.paired;

import org.jspecify.annotations.NullMarked;
