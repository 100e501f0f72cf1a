/**
 * The {@code parasift} program. {@link org.parasift.cli.Main} is the entry point, and {@link org.parasift.cli.Parasift} runs one of the
 * {@link org.parasift.cli.command.Verbs}. A command parses its options, calls the libraries and prints. It processes files in a
 * {@link org.parasift.io.internal.job.Job}, and trains through {@link org.parasift.train.internal.route.Routes}.
 */
@NullMarked
package org.parasift.cli;

import org.jspecify.annotations.NullMarked;
