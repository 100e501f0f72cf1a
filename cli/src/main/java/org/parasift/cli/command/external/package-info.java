/**
 * The commands that run as separate programs, {@code spark} and {@code bench}: see
 * {@link org.parasift.cli.command.external.SeparateProgram}.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.external;

import org.jspecify.annotations.NullMarked;
