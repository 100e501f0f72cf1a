/**
 * Extracts text from markup. Internal: may change in any release.
 *
 * <p>Start with {@code HtmlText}, which uses {@code Visibility}, {@code TextLines} and {@code PageData}. Then read
 * {@code XmlText} with {@code FeedText}, and {@code MimeMessage} with {@code MimePart}. {@code MarkupSource} detects the charset.
 */
@NullMarked
package org.parasift.io.internal.markup;

import org.jspecify.annotations.NullMarked;
