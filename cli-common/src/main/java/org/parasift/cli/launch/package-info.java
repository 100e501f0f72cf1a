/**
 * Chooses the JVM's options for the shell, Windows and Python launchers. Start with {@link org.parasift.cli.launch.JvmOptions}.
 *
 * <p>This code runs in a JVM of its own before every command, so it loads few classes. It uses no lambdas, streams or regular
 * expressions, because the first of them takes longer to set up than all of its work.
 */
@NullMarked
package org.parasift.cli.launch;

import org.jspecify.annotations.NullMarked;
