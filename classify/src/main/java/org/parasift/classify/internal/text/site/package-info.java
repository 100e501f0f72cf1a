/**
 * Names the site of an article. Internal: may change in any release.
 *
 * <p>Start with {@code ArticleSite}. {@code SiteNames} normalizes a name, and {@code Intermediaries} finds the publisher inside the
 * address of an archive or a redirector.
 */
@NullMarked
package org.parasift.classify.internal.text.site;

import org.jspecify.annotations.NullMarked;
