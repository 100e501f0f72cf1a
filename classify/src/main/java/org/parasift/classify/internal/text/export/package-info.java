/** Holds what the readers of press exports share with the cleaner. Start with {@code ExportFields}. */
@NullMarked
package org.parasift.classify.internal.text.export;

import org.jspecify.annotations.NullMarked;
