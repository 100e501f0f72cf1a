/**
 * Prepares input for the Python program in {@code bench/peers}. Start with {@link
 * org.parasift.bench.internal.peers.TrainingLines}.
 */
@NullMarked
package org.parasift.bench.internal.peers;

import org.jspecify.annotations.NullMarked;
