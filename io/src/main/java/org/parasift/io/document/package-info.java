/**
 * Defines the records, options and formats of {@code ArticleIO}. Start with {@link org.parasift.io.document.Document}, then
 * {@link org.parasift.io.document.ReadOptions} and {@link org.parasift.io.document.Format}.
 */
@NullMarked
package org.parasift.io.document;

import org.jspecify.annotations.NullMarked;
