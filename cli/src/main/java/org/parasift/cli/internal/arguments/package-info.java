/**
 * Derives commands from the one that the user typed, with {@link GivenArguments}. Not public API.
 */
@NullMarked
package org.parasift.cli.internal.arguments;

import org.jspecify.annotations.NullMarked;
