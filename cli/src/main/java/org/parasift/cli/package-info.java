/**
 * The program {@code parasift}. {@link org.parasift.cli.Main} connects it to the machine;
 * {@link org.parasift.cli.Parasift} parses the command line, runs a verb of {@link org.parasift.cli.command.Verbs}, and turns every
 * failure into one line and an exit code. What verbs read comes from {@link org.parasift.io.Documents}, what
 * they write goes through {@link org.parasift.cli.output}.
 */
@NullMarked
package org.parasift.cli;

import org.jspecify.annotations.NullMarked;
