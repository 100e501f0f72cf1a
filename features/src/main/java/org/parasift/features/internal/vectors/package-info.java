/**
 * Reads pretrained vectors. Start with {@code VectorTable}, whose {@code Subwords} map a text to its rows.
 */
@NullMarked
package org.parasift.features.internal.vectors;

import org.jspecify.annotations.NullMarked;
