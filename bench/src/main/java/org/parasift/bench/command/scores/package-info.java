/**
 * The commands that measure accuracy on a data folder. Start with {@link ScoreCommand}; each subclass writes one
 * report.
 */
@NullMarked
package org.parasift.bench.command.scores;

import org.jspecify.annotations.NullMarked;
