/**
 * Recognizes HTML in a string, and has it parsed. Internal: may change in any release.
 *
 * <p>Start with {@code HtmlStrings}. It asks {@code HtmlCheck} whether a string is HTML, as the readers of files do, and passes it to
 * the {@code HtmlParser} of {@code parasift-io}.
 */
@NullMarked
package org.parasift.classify.internal.text.html;

import org.jspecify.annotations.NullMarked;
