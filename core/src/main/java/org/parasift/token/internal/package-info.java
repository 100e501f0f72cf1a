/** Tokenizes all paragraphs of an article with TokenizedArticle. */
@NullMarked
package org.parasift.token.internal;

import org.jspecify.annotations.NullMarked;
