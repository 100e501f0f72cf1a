/** Removes paragraphs and segments from a text. Start with {@code ParagraphCuts}. */
@NullMarked
package org.parasift.classify.internal.text.cut;

import org.jspecify.annotations.NullMarked;
