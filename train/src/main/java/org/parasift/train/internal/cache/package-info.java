/** Caches the results of training stages in a folder. Start with {@link StageCache}. Not public API. */
@NullMarked
package org.parasift.train.internal.cache;

import org.jspecify.annotations.NullMarked;
