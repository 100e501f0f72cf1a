/** Sample data and fixtures that the tests of several packages share. */
@NullMarked
package org.parasift.cli.testing;

import org.jspecify.annotations.NullMarked;
