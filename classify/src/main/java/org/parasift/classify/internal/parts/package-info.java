/** Holds the learned parts of a model, one per subpackage. Start with {@code network.Network}. */
@NullMarked
package org.parasift.classify.internal.parts;

import org.jspecify.annotations.NullMarked;
