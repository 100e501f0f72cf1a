/**
 * The commands. {@link org.parasift.cli.command.Verbs} lists and creates them; each is a class {@code NameCommand} in the subpackage
 * for its job and returns an {@link org.parasift.cli.common.ExitCode}.
 */
@NullMarked
package org.parasift.cli.command;

import org.jspecify.annotations.NullMarked;
