/**
 * Helpers for JSON values. {@link org.parasift.io.internal.json.JsonValues} keeps the readers independent of Jackson's version,
 * and {@link org.parasift.io.internal.json.NestedFields} finds a record's metadata. Internal: may change in any release.
 */
@NullMarked
package org.parasift.io.internal.json;

import org.jspecify.annotations.NullMarked;
