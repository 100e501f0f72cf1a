/** Keeps training text out of the feature names of a Tribuo model. Internal: may change in any release. */
@NullMarked
package org.parasift.train.tribuo.internal.names;

import org.jspecify.annotations.NullMarked;
