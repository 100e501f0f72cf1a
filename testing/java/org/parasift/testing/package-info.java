/**
 * Completes JUnit's time limit. Every module compiles this package with its tests, and JUnit loads {@link ChildProcesses} and
 * {@link Watchdog} as services.
 */
@NullMarked
package org.parasift.testing;

import org.jspecify.annotations.NullMarked;
