/** Writes raised and lowered numerals for the readers of markup and of Word files. Internal: may change in any release. */
@NullMarked
package org.parasift.io.internal.numerals;

import org.jspecify.annotations.NullMarked;
