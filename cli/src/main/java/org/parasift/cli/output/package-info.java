/**
 * Output to the terminal ({@link org.parasift.cli.output.Console}), and the formatting of tables and metrics.
 */
@NullMarked
package org.parasift.cli.output;

import org.jspecify.annotations.NullMarked;
