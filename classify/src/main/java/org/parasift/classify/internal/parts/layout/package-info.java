/**
 * Turns an article into the units that a model scores. Internal: may change in any release.
 *
 * <p>Start with {@code UnitReader}, which has the order of the steps. {@code UnitLayoutPass} fills a table with its result. {@code
 * MarkdownParagraphs} groups lines into {@code VisibleParagraph}s, whose {@code MappedText} comes from {@code VisibleText}. {@code
 * SourceCuts} maps the segments of a divided paragraph back to {@code SourceRange}s of the article.
 */
@NullMarked
package org.parasift.classify.internal.parts.layout;

import org.jspecify.annotations.NullMarked;
