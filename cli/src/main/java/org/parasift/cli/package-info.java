/**
 * The {@code parasift} program. {@link org.parasift.cli.Main} is the entry point. {@link org.parasift.cli.Parasift} parses the
 * command line, runs one of the {@link org.parasift.cli.command.Verbs}, and turns every failure into one line and an exit code.
 * Commands read through {@link org.parasift.io.internal.input.InputDocuments} and write through {@link org.parasift.cli.output}.
 */
@NullMarked
package org.parasift.cli;

import org.jspecify.annotations.NullMarked;
