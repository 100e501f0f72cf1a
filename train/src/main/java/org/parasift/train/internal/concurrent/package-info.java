/** Lets an interrupt end a training run. Internal: may change in any release. */
@NullMarked
package org.parasift.train.internal.concurrent;

import org.jspecify.annotations.NullMarked;
