/**
 * What the command line and the Spark job share, none of which needs training. Internal: not part of the API.
 *
 * <p>Start with {@link Program}, which parses a command line, runs its command, and turns every failure into one line and an
 * {@link ExitCode}. A command prints through the {@link Console}, and {@link HelpLayout} arranges its help.
 */
@NullMarked
package org.parasift.cli.common;

import org.jspecify.annotations.NullMarked;
