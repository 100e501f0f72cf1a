/** Reads pretrained vectors. Start with VectorTable. */
@NullMarked
package org.parasift.features.internal.vectors;

import org.jspecify.annotations.NullMarked;
