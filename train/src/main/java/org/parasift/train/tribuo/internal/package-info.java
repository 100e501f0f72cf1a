/** Adapters for Tribuo's own trainers and models. Not part of the public API. */
@NullMarked
package org.parasift.train.tribuo.internal;

import org.jspecify.annotations.NullMarked;
