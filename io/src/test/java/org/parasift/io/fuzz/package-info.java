/** Fuzz tests of the readers. Every build replays their seed inputs; CONTRIBUTING.md shows how to generate more. */
@NullMarked
package org.parasift.io.fuzz;

import org.jspecify.annotations.NullMarked;
