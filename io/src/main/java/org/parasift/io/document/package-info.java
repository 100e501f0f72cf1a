/**
 * Defines the values that readers and writers exchange. Start with {@link org.parasift.io.document.Document}, then
 * {@link org.parasift.io.document.ReadOptions} and {@link org.parasift.io.document.Format}.
 */
@NullMarked
package org.parasift.io.document;

import org.jspecify.annotations.NullMarked;
