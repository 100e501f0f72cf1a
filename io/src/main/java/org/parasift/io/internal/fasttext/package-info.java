/** Parses fastText's lines for the readers of labelled data and of lines. Internal: may change in any release. */
@NullMarked
package org.parasift.io.internal.fasttext;

import org.jspecify.annotations.NullMarked;
