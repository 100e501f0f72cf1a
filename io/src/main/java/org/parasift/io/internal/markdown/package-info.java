/**
 * Writes the kept text of a web page as Markdown. Internal: may change in any release.
 *
 * <p>Start with {@code Outline}, which {@code OutlineBuilder} records while the page's text is extracted. {@code Blocks}
 * converts its kept lines to commonmark-java's nodes, with {@code Tables}, {@code Inlines}, {@code Links} and {@code
 * Escapes}. Every word comes from the extracted text, so the markup can only change the form.
 */
@NullMarked
package org.parasift.io.internal.markdown;

import org.jspecify.annotations.NullMarked;
