/**
 * Holds what the readers of press exports share with the cleaner. Internal: may change in any release.
 *
 * <p>Start with {@code ExportFields}. {@code ArticleIds} matches the ids of split files with those of whole ones.
 */
@NullMarked
package org.parasift.classify.internal.text.export;

import org.jspecify.annotations.NullMarked;
