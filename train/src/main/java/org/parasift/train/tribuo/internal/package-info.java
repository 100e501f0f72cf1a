/** Models that stay in Tribuo's format. Not part of the public API. */
@NullMarked
package org.parasift.train.tribuo.internal;

import org.jspecify.annotations.NullMarked;
