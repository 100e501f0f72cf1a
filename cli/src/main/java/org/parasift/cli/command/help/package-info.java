/**
 * The commands that describe other commands: {@code help}, {@code completion} and {@code man}. Start with
 * {@link org.parasift.cli.command.help.HelpCommand}. {@code SeparateProgram} lists {@code spark} and {@code bench} among them.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.help;

import org.jspecify.annotations.NullMarked;
