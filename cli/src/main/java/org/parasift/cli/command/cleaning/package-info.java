/**
 * The commands that apply a model to articles: {@code clean}, {@code templates}, {@code classify}, {@code predict},
 * {@code explain} and {@code restore}. Start with {@link org.parasift.cli.command.cleaning.CleanCommand}. Each checks its options,
 * runs a {@link org.parasift.io.internal.job.Job} and prints the result. {@code org.parasift.cli.internal.explain} has the text that
 * {@code explain} prints.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.cleaning;

import org.jspecify.annotations.NullMarked;
