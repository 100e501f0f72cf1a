/** Implements each kind of model. Start with {@code ModelImpl}. */
@NullMarked
package org.parasift.classify.internal.model;

import org.jspecify.annotations.NullMarked;
