/**
 * The {@code ./parasift bench} program; see {@link Main}. {@code token}, {@code model} and {@code process} measure
 * speed, {@code quality} and {@code accuracy} measure models, {@code text} provides the inputs and {@code report}
 * renders the results. The commands that measure speed are here, and those for accuracy in {@code command.scores}.
 */
@NullMarked
package org.parasift.bench;

import org.jspecify.annotations.NullMarked;
