/** Checks the README and {@code docs/}, and runs their commands. */
@NullMarked
package org.parasift.cli.docs;

import org.jspecify.annotations.NullMarked;
