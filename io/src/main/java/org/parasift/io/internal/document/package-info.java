/** Defines the values that readers and writers exchange. Start with {@code InputDocument}, then {@code Origin} and {@code ReadSettings}. */
@NullMarked
package org.parasift.io.internal.document;

import org.jspecify.annotations.NullMarked;
