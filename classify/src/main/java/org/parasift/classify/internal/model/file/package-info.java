/** Reads and writes whole models. Start with {@code ModelSections}. */
@NullMarked
package org.parasift.classify.internal.model.file;

import org.jspecify.annotations.NullMarked;
