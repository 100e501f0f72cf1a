/**
 * Words messages for Java programs. Internal: may change in any release. Start with {@code JavaWording}.
 */
@NullMarked
package org.parasift.train.internal.wording;

import org.jspecify.annotations.NullMarked;
