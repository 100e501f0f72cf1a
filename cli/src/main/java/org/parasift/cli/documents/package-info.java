/**
 * Keeps the reading API of version 0.1.0 working. Every type forwards to {@code parasift-io}; new code should use
 * {@link org.parasift.io.ArticleIO}.
 */
@NullMarked
package org.parasift.cli.documents;

import org.jspecify.annotations.NullMarked;
