/**
 * The commands that apply a model to articles: {@code clean}, {@code templates}, {@code classify}, {@code predict},
 * {@code explain} and {@code restore}. Start with
 * {@link org.parasift.cli.command.cleaning.CleanCommand}; {@code DocumentRun} reads the input and distributes it to threads.
 * {@code clean} and {@code restore} replace the files of a folder through {@code StagedFiles} and its {@code ReplacementPlan}.
 * {@code RecoveryFiles} secures the log and the rejects before that.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.cleaning;

import org.jspecify.annotations.NullMarked;
