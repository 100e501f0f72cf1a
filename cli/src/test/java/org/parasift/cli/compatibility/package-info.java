/** Checks that the programs, command lines and files of earlier releases still work. */
@NullMarked
package org.parasift.cli.compatibility;

import org.jspecify.annotations.NullMarked;
