/**
 * Extracts text from markup. Internal: may change in any release.
 *
 * <p>Start with {@code HtmlText}, then {@code XmlText} and {@code MimeMessage}. {@code MarkupSource} detects the charset.
 */
@NullMarked
package org.parasift.io.internal.markup;

import org.jspecify.annotations.NullMarked;
