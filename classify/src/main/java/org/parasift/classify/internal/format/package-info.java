/**
 * Reads and writes the sections of model files. Internal: may change in any release.
 *
 * <p>Start with {@code ModelContainer}, which handles the header, section tags and checksum. {@code ModelReader} and
 * {@code ModelWriter} encode values, and the classes named after sections encode the parts of a model. {@code
 * ModelReader.defer} postpones the parts of the built-in model that only some inputs need. The format is specified
 * in {@code docs/internals/model-format.md}.
 */
@NullMarked
package org.parasift.classify.internal.format;

import org.jspecify.annotations.NullMarked;
