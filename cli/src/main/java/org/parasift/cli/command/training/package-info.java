/**
 * The commands that train a model. Start with {@link org.parasift.cli.command.training.TrainCommand}. Its output is a
 * {@code Screen}, which {@code ResultScreens} and {@code NextSteps} fill.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.training;

import org.jspecify.annotations.NullMarked;
