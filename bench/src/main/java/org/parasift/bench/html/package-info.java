/** Benchmarks on web pages: {@code HtmlRun} measures extraction quality, and {@code PagesBench} measures speed. */
@NullMarked
package org.parasift.bench.html;

import org.jspecify.annotations.NullMarked;
