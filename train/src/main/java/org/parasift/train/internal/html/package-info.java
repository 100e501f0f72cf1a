/** Writes HTML pages and SVG charts. Start with {@code Html}. */
@NullMarked
package org.parasift.train.internal.html;

import org.jspecify.annotations.NullMarked;
