/**
 * Splits the downloads of press databases into articles. Internal: may change in any release.
 *
 * <p>Start with {@code PressExports}, which selects one of the classes that each know a layout, such as
 * {@code FactivaHtml}. They share {@code Citation}, {@code PressDate} and {@code ExportLines}. Text that a layout does
 * not identify as the database's own stays in the body, where the model classifies it.
 */
@NullMarked
package org.parasift.io.internal.press;

import org.jspecify.annotations.NullMarked;
