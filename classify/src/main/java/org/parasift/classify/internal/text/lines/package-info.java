/** Finds the paragraphs of an article by rule. Start with {@code Layout}. */
@NullMarked
package org.parasift.classify.internal.text.lines;

import org.jspecify.annotations.NullMarked;
