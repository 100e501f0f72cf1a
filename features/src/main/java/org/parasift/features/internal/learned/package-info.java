/**
 * Holds the data that feature families learn in training. Start with {@code Knowledge}.
 */
@NullMarked
package org.parasift.features.internal.learned;

import org.jspecify.annotations.NullMarked;
