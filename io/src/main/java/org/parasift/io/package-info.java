/**
 * Reads and writes articles. Start with {@link org.parasift.io.ArticleIO}.
 *
 * <p>The record types and options are in {@link org.parasift.io.document}. The low-level table and JSON parsers are in
 * {@link org.parasift.train.io}, which keeps its released package name.
 */
@NullMarked
package org.parasift.io;

import org.jspecify.annotations.NullMarked;
