/**
 * The commands that measure or describe a model: {@code evaluate}, {@code compare}, {@code tune} and {@code inspect}. Start with
 * {@link org.parasift.cli.command.evaluation.EvaluateCommand}.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.evaluation;

import org.jspecify.annotations.NullMarked;
