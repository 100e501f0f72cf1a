/**
 * Parses and writes JSON values. Internal: may change in any release.
 *
 * <p>Start with {@code JsonSyntax}. {@code JsonSpan} and {@code ParsedJson} locate values in their source, {@code
 * JsonWriter} writes an object, and {@code NestedFields} finds a record's metadata.
 */
@NullMarked
package org.parasift.io.internal.json;

import org.jspecify.annotations.NullMarked;
