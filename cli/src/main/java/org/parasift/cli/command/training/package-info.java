/**
 * The commands that train a model. Start with {@link org.parasift.cli.command.training.TrainCommand}.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.training;

import org.jspecify.annotations.NullMarked;
