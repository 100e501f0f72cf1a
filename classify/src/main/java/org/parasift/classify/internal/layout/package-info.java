/**
 * Turns an article into the units that a model scores. Internal: may change in any release.
 *
 * <p>Start with {@code UnitReader}, which has the order of the steps, and its result, {@code UnitLayout}. {@code
 * MarkdownPassages} groups lines into {@code Passage}s, whose {@code MappedText} comes from {@code VisibleText}. {@code
 * PassageCuts} maps the pieces of a divided passage back to {@code Span}s of the article.
 */
@NullMarked
package org.parasift.classify.internal.layout;

import org.jspecify.annotations.NullMarked;
