/** Removes Markdown syntax with MarkdownText. */
@NullMarked
package org.parasift.text.internal;

import org.jspecify.annotations.NullMarked;
