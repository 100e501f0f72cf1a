/**
 * The commands and their shared options. {@link org.parasift.cli.command.Verbs} lists them; each is a class {@code NameCommand}
 * unless it is a separate program. Commands that write one record per input record use {@link org.parasift.cli.command.DocumentRun}.
 * All return an {@link org.parasift.cli.command.ExitCode}.
 */
@NullMarked
package org.parasift.cli.command;

import org.jspecify.annotations.NullMarked;
