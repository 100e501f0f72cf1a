/**
 * Describes an exported article and recognizes its parts, in any press database. Internal: may change in any release.
 *
 * <p>Start with {@code PressArticle}, the result. A layout reads {@code ExportLine}s into {@code ArticleParts} with a
 * {@code Citation}. It tells the kinds of line apart with {@code ExportLines}, {@code Headlines}, {@code Bylines},
 * {@code PressDate} and {@code CoverPage}. {@code ExportedPage} passes an article's structure on to the classifier.
 */
@NullMarked
package org.parasift.io.internal.press.article;

import org.jspecify.annotations.NullMarked;
