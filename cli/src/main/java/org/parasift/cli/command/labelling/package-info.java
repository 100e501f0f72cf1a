/**
 * The commands that create and check labels: {@code label}, {@code agree} and {@code adapt}. Start with
 * {@link org.parasift.cli.command.labelling.LabelCommand}.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.labelling;

import org.jspecify.annotations.NullMarked;
