/** Names the site of an article. Start with {@code ArticleSite}. */
@NullMarked
package org.parasift.classify.internal.text.site;

import org.jspecify.annotations.NullMarked;
