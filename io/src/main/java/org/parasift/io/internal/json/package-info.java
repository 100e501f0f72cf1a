/** {@link org.parasift.io.internal.json.JsonValues} keeps the readers independent of Jackson's version. Internal: may change in any release. */
@NullMarked
package org.parasift.io.internal.json;

import org.jspecify.annotations.NullMarked;
