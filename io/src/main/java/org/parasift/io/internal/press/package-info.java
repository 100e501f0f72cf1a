/**
 * Splits the downloads of press databases into articles. Internal: may change in any release.
 *
 * <p>Start with {@code PressExports}. Text, Word and RTF files and ProQuest's HTML become a list of {@code ExportLine}s.
 * {@code LineExport} divides these at {@code ArticleBoundaries} or {@code ProQuestSections}, and a class for each database,
 * such as {@code FactivaLayout}, finds the {@code ArticleParts} in each piece. Classes such as {@code FactivaHtml} read the
 * exports whose markup identifies their parts. What all databases share is in the package {@code article}. Text that a
 * layout does not identify as the database's own stays in the body, where the model classifies it.
 */
@NullMarked
package org.parasift.io.internal.press;

import org.jspecify.annotations.NullMarked;
