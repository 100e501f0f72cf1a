/**
 * Formats tables and metrics, such as the {@link ScoreTable}. {@link ModelOutput} writes the models that commands produce.
 */
@NullMarked
package org.parasift.cli.output;

import org.jspecify.annotations.NullMarked;
