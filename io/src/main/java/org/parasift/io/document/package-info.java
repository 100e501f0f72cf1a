/**
 * Defines the values that readers and writers exchange. Start with {@link org.parasift.io.internal.document.InputDocument}, then
 * {@link org.parasift.io.internal.document.ReadSettings} and {@link org.parasift.io.document.Format}.
 */
@NullMarked
package org.parasift.io.document;

import org.jspecify.annotations.NullMarked;
