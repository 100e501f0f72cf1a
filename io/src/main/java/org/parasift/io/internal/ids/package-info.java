/**
 * Gives each record a unique id if the input gives several the same. Internal: may change in any release.
 *
 * <p>Start with {@code UniqueIds}, which qualifies the ids of one reading as {@code QualifiedId}s. {@code SharedIds} are those that
 * an earlier reading found to repeat. Spark reads in parts, and so uses another {@code IdQualifier}.
 */
@NullMarked
package org.parasift.io.internal.ids;

import org.jspecify.annotations.NullMarked;
