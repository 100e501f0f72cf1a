/**
 * Articles and paragraphs. {@link org.parasift.text.ParagraphSplitter} turns plain text into an
 * {@link org.parasift.text.Article}, whose {@link org.parasift.text.Paragraph}s are offsets into the unmodified text.
 */
@NullMarked
package org.parasift.text;

import org.jspecify.annotations.NullMarked;
